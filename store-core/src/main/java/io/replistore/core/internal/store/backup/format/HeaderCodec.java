package io.replistore.core.internal.store.backup.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The header of a backup. It is plain text, so that any tool can display it, and ends with an empty
 * line. Readers ignore unknown lines.
 *
 * <pre>
 * replistore-backup
 * format=2
 * cluster=orders
 * founding=7c0e51d29a4b8f63
 * member=node-a
 * revision=120000
 * compact=100000
 * bytes=51200000
 * created=2026-12-21T13:10:52.120Z
 * release=0.7.0
 * checksum=0363be2a
 * </pre>
 *
 * <p>An incremental backup also has a line such as {@code after=119000}.
 */
final class HeaderCodec {
  private static final String FIRST_LINE = "replistore-backup";
  private static final String CHECKSUM = "checksum";
  private static final String NONE = "none";

  /** Bounds the header, so that a file that is not a backup is rejected early. */
  private static final int LENGTH_MAX = 4 << 10;

  private HeaderCodec() {}

  static byte[] encode(FileHeader fileHeader) {
    BackupHeader header = fileHeader.header();
    String lines =
        String.join(
            "\n",
            FIRST_LINE,
            "format=" + header.format(),
            "cluster=" + header.cluster(),
            "founding=" + header.clusterId().orElse(NONE),
            "member=" + header.member().name(),
            "revision=" + header.revision(),
            "compact=" + header.compactRevision().map(Revision::toString).orElse(NONE),
            "bytes=" + header.liveBytes(),
            "created=" + header.createdAt(),
            "release=" + header.release(),
            fileHeader.after().map(after -> "after=" + after + "\n").orElse(""));
    return (lines + CHECKSUM + "=" + checksum(lines) + "\n\n").getBytes(UTF_8);
  }

  private static String checksum(String lines) {
    byte[] bytes = lines.getBytes(UTF_8);
    return String.format("%08x", BlockOutput.checksum(bytes, bytes.length));
  }

  /** Reads the header, and nothing of what follows it. */
  static FileHeader read(BackupInput in) {
    try {
      readFirstLine(in.backup(), in);
      return parse(in.backup(), readRest(in.backup(), in));
    } catch (IOException e) {
      throw BackupInput.failure(in.backup(), e);
    }
  }

  private static String readRest(String backup, InputStream in) throws IOException {
    ByteArrayOutputStream rest = new ByteArrayOutputStream();
    int last = '\n';
    for (int next = in.read(); next != '\n' || last != '\n'; next = in.read()) {
      if (next < 0) {
        throw new InvalidBackupException(backup, Problem.CUT_OFF, "it ends within its header");
      }
      if (rest.size() == LENGTH_MAX) {
        throw new InvalidBackupException(backup, Problem.CHANGED, "its header is not terminated");
      }
      rest.write(next);
      last = next;
    }
    return rest.toString(UTF_8);
  }

  private static void readFirstLine(String backup, InputStream in) throws IOException {
    byte[] expected = (FIRST_LINE + "\n").getBytes(UTF_8);
    byte[] found = in.readNBytes(expected.length);
    if (Arrays.equals(found, expected)) {
      return;
    }
    if (found.length < expected.length && new String(expected, UTF_8).startsWith(text(found))) {
      throw new InvalidBackupException(
          backup, Problem.CUT_OFF, "it has only " + found.length + " bytes");
    }
    if (text(found).equals(FIRST_LINE + "\r")) {
      throw new InvalidBackupException(
          backup, Problem.CHANGED, "it was copied as text; copy it as binary data");
    }
    throw new InvalidBackupException(
        backup, Problem.NO_BACKUP, "it does not begin with \"" + FIRST_LINE + "\"");
  }

  private static String text(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }

  private static FileHeader parse(String backup, String text) {
    Map<String, String> lines = new HashMap<>();
    text.lines()
        .map(line -> line.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> lines.put(parts[0], parts[1]));
    try {
      int format = Integer.parseInt(get(lines, "format"));
      if (format > BackupFormat.VERSION) {
        throw new InvalidBackupException(
            backup,
            Problem.NEWER,
            "it has format "
                + format
                + ", but this release reads formats up to "
                + BackupFormat.VERSION);
      }
      String summed = FIRST_LINE + "\n" + text.substring(0, text.lastIndexOf(CHECKSUM + "="));
      if (!checksum(summed).equals(get(lines, CHECKSUM))) {
        throw new IllegalArgumentException("the checksum does not match");
      }
      Optional<Revision> after =
          Optional.ofNullable(lines.get("after")).map(Long::parseLong).map(Revision::of);
      return new FileHeader(header(format, lines), after);
    } catch (IllegalArgumentException
        | IndexOutOfBoundsException
        | DateTimeParseException
        | InvalidArgumentException e) {
      throw new InvalidBackupException(backup, Problem.CHANGED, "its header is corrupt", e);
    }
  }

  private static BackupHeader header(int format, Map<String, String> lines) {
    return new BackupHeader(
        format,
        get(lines, "cluster"),
        optional(lines, "founding"),
        MemberId.of(get(lines, "member")),
        Revision.of(Long.parseLong(get(lines, "revision"))),
        optional(lines, "compact").map(Long::parseLong).map(Revision::of),
        Long.parseLong(get(lines, "bytes")),
        Instant.parse(get(lines, "created")),
        get(lines, "release"));
  }

  private static String get(Map<String, String> lines, String name) {
    String value = lines.get(name);
    if (value == null) {
      throw new IllegalArgumentException("missing header field " + name);
    }
    return value;
  }

  private static Optional<String> optional(Map<String, String> lines, String name) {
    return Optional.of(get(lines, name)).filter(value -> !value.equals(NONE));
  }
}
