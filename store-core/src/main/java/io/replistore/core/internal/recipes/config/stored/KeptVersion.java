package io.replistore.core.internal.recipes.config.stored;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All values of a version that must outlast the bounds of the history. The layout is a version
 * byte, the revision, and then length-prefixed fields: the digest, and each name and value.
 *
 * @param revision a revision at which the store had {@code content}
 * @param rejectedDigest the {@link #digest} of the invalid content that this copy stands in for
 */
public record KeptVersion(Revision revision, Bytes rejectedDigest, ConfigContent content) {

  /** Identifies {@code content} by its names and values. */
  public static Bytes digest(ConfigContent content) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      content
          .named()
          .forEach((name, value) -> {
            update(sha, name);
            update(sha, value);
          });
      byte[] hash = sha.digest();
      return Bytes.utf8(HexFormat.of().formatHex(hash, 0, 16));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }

  private static void update(MessageDigest sha, Bytes field) {
    sha.update(ByteBuffer.allocate(Integer.BYTES).putInt(field.length()).array());
    sha.update(field.asReadOnlyBuffer());
  }

  public Bytes encode() {
    Fields out = new Fields(Fields.Layout.TEXT).add(revision.value()).add(rejectedDigest);
    content.named().forEach((name, value) -> out.add(name).add(value));
    return out.toBytes();
  }

  /** Whether {@code stored} is a version that stands in for the content with that digest. */
  public static boolean standsInFor(Bytes stored, Bytes digest) {
    return decode(stored).filter(kept -> kept.rejectedDigest.equals(digest)).isPresent();
  }

  /** Empty if {@code stored} has an unknown layout, or was overwritten with something else. */
  public static Optional<KeptVersion> decode(Bytes stored) {
    return Fields.decode(
        stored,
        in -> {
          Revision revision = Revision.of(in.getLong());
          Bytes digest = Fields.read(in);
          TreeMap<Bytes, Bytes> values = new TreeMap<>();
          while (in.hasRemaining()) {
            values.put(Fields.read(in), Fields.read(in));
          }
          return new KeptVersion(revision, digest, new ConfigContent(values));
        });
  }
}
