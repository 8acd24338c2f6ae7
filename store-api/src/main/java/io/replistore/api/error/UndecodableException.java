package io.replistore.api.error;

import io.replistore.api.Bytes;

/**
 * A key or a value in the store cannot be decoded by the {@link io.replistore.api.codec.Codec} that
 * was given for it. Most likely it was written with another codec. Nothing was changed, and other
 * keys can still be read.
 */
public final class UndecodableException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Bytes key;
  private final Part part;

  /** Which part of an entry cannot be decoded. */
  public enum Part {
    /** The key of the entry. */
    KEY,
    /** The value of the entry. */
    VALUE
  }

  /** Reports that a codec threw {@code cause} for {@code part} of the entry under {@code key}. */
  public UndecodableException(Bytes key, Part part, Throwable cause) {
    super("the " + (part == Part.KEY ? "key" : "value") + " cannot be decoded: " + key, cause);
    this.key = key;
    this.part = part;
  }

  /** Returns the full key of the entry in the store. Not serialized. */
  public Bytes key() {
    return key;
  }

  /** Returns the part that cannot be decoded. */
  public Part part() {
    return part;
  }
}
