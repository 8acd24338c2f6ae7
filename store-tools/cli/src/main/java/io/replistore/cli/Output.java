package io.replistore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.error.StoreException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes results as UTF-8, regardless of the platform's charset. */
final class Output {
  private final OutputStream out;
  private boolean isBroken;

  Output(OutputStream out) {
    this.out = new BufferedOutputStream(out, 64 << 10);
  }

  void line(String text) {
    write((text + "\n").getBytes(UTF_8));
  }

  /** Writes {@code value} as JSON, in one line of ASCII. */
  void json(Object value) {
    line(Json.MAPPER.writeValueAsString(value));
  }

  /** Writes {@code bytes} unescaped. */
  void raw(Bytes bytes) {
    write(UnsafeBytes.array(bytes));
  }

  private void write(byte[] bytes) {
    try {
      out.write(bytes);
    } catch (IOException e) {
      throw broken(e);
    }
  }

  /** Flushes the buffer, unless an earlier write has failed. */
  void flush() {
    try {
      if (!isBroken) {
        out.flush();
      }
    } catch (IOException e) {
      throw broken(e);
    }
  }

  private NotWrittenException broken(IOException cause) {
    isBroken = true;
    return new NotWrittenException(cause);
  }

  /** The disk is full, or the pipe is closed. */
  static final class NotWrittenException extends UncheckedIOException {
    private static final long serialVersionUID = 1L;

    NotWrittenException(IOException cause) {
      super("cannot write the output: " + StoreException.describe(cause), cause);
    }
  }

  /** Initialized lazily, because creating the mapper takes longer than most commands. */
  private static final class Json {
    static final JsonMapper MAPPER =
        JsonMapper.builder()
            .findAndAddModules()
            // Jackson escapes ASCII control characters; this covers the other ones.
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .build();
  }
}
