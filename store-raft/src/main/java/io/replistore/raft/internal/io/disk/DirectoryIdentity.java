package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.raft.internal.common.wire.ClusterId;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Records which member owns a data directory, and which term and log index it must have reached, so
 * that missing parts are detected. Stored as lines of UTF-8 text in a file that is replaced
 * atomically:
 *
 * <pre>
 * format=1
 * cluster=orders
 * member=node-a
 * term=7
 * index=120000
 * checksum=crc32c:5a1c90de:58
 * </pre>
 *
 * <p>Once the member has a cluster ID, another line holds it: {@code clusterId=7c0e51d29a4b8f63},
 * or {@code offered=...} while it is not certain. A directory that replaces a lost one, or belongs
 * to an added member, has a line such as {@code incarnation=719264213}. A restored directory has
 * {@code base=} with a prefix of the backup's digest. With any of these lines the format is 2.
 * Older releases then reject the directory, because they would not check cluster IDs. Formats 3 to
 * 5 have the same lines; each marks a cluster whose log may contain commands that the release
 * before it cannot read.
 *
 * <p>The first term is written before this member votes in it, later terms with the next change or
 * at the next start. The index is that of an entry that is committed and durable on this disk. It
 * is written after each snapshot and on close. Both are 0 until the member first takes part in an
 * election or is contacted by a leader.
 *
 * @param term a term that the member has reached
 * @param index an entry that it has acknowledged
 * @param clusterId the cluster ID of its log
 * @param incarnation the incarnation that owns this directory; also {@link Incarnation#FIRST} while
 *     undecided
 * @param base identifies the backup that the cluster was restored from; 0 if it started empty
 * @param version the cluster version, if it is at least 0.3.0; the other lines imply older ones
 */
record DirectoryIdentity(
    String cluster,
    String member,
    long term,
    long index,
    ClusterId clusterId,
    int incarnation,
    long base,
    ClusterVersion version) {
  private static final int FORMAT = ClusterVersion.CURRENT.format();
  private static final Pattern FORMAT_LINE = Pattern.compile("format=([0-9]{1,9})");
  private static final Pattern CLUSTER_LINE = Pattern.compile("cluster=([A-Za-z0-9._-]{1,64})");
  private static final Pattern MEMBER_LINE = Pattern.compile("member=([A-Za-z0-9._-]{1,64})");
  private static final Pattern TERM_LINE = Pattern.compile("term=([0-9]{1,18})");
  private static final Pattern INDEX_LINE = Pattern.compile("index=([0-9]{1,18})");
  private static final Pattern CLUSTER_ID_LINE =
      Pattern.compile("((?:founding|offered)=[0-9a-f]{16})");
  private static final Pattern INCARNATION_LINE = Pattern.compile("incarnation=([0-9]{1,10})");
  private static final Pattern BASE_LINE = Pattern.compile("base=([0-9a-f]{16})");

  /** The identity of a member without a cluster ID. */
  DirectoryIdentity(String cluster, String member, long term, long index) {
    this(cluster, member, term, index, ClusterId.NONE, Incarnation.FIRST, 0, ClusterVersion.V0_1);
  }

  /**
   * Parses an IDENTITY file.
   *
   * @param root where it was found
   * @throws UnsupportedFormatException if a newer release wrote it
   * @throws CorruptionException if it cannot be read
   */
  static DirectoryIdentity parse(byte[] bytes, Path root) {
    try {
      return parse(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString(), root);
    } catch (CharacterCodingException | IllegalArgumentException e) {
      throw new CorruptionException(
          "cannot parse the IDENTITY file in the data directory: " + root, e);
    }
  }

  private static DirectoryIdentity parse(String text, Path root) {
    List<String> lines = text.lines().toList();
    int version = Integer.parseInt(match(FORMAT_LINE, lines, 0));
    if (version > FORMAT && !hasDamagedFormatNumber(text)) {
      throw new UnsupportedFormatException(root, version, FORMAT);
    }
    int line = 5;
    ClusterId clusterId = ClusterId.NONE;
    if (matches(CLUSTER_ID_LINE, lines, line)) {
      clusterId = clusterId(match(CLUSTER_ID_LINE, lines, line++));
    }
    int incarnation =
        matches(INCARNATION_LINE, lines, line)
            ? Integer.parseInt(match(INCARNATION_LINE, lines, line++))
            : Incarnation.FIRST;
    DirectoryIdentity identity =
        new DirectoryIdentity(
            match(CLUSTER_LINE, lines, 1),
            match(MEMBER_LINE, lines, 2),
            Long.parseLong(match(TERM_LINE, lines, 3)),
            Long.parseLong(match(INDEX_LINE, lines, 4)),
            clusterId,
            incarnation,
            matches(BASE_LINE, lines, line)
                ? Long.parseUnsignedLong(match(BASE_LINE, lines, line), 16)
                : 0,
            versionOf(version));
    if (!identity.text().equals(text)) {
      throw new IllegalArgumentException("the checksum does not match");
    }
    return identity;
  }

  private static ClusterVersion versionOf(int format) {
    return Stream.of(ClusterVersion.values())
        .filter(one -> one.format() == format && !one.isBefore(ClusterVersion.V0_3))
        .findFirst()
        .orElse(ClusterVersion.V0_1);
  }

  /** Whether the checksum proves that the text was written with a known format number. */
  private static boolean hasDamagedFormatNumber(String text) {
    return IntStream.rangeClosed(1, FORMAT)
        .mapToObj(known -> FORMAT_LINE.matcher(text).replaceFirst("format=" + known))
        .anyMatch(Checksums::isSealed);
  }

  private static ClusterId clusterId(String line) {
    int id = line.indexOf('=') + 1;
    return new ClusterId(
        Long.parseUnsignedLong(line.substring(id), 16), line.startsWith("founding"));
  }

  private static boolean matches(Pattern pattern, List<String> lines, int line) {
    return line < lines.size() && pattern.matcher(lines.get(line)).matches();
  }

  private static String match(Pattern pattern, List<String> lines, int line) {
    Matcher matcher = pattern.matcher(line < lines.size() ? lines.get(line) : "");
    if (!matcher.matches()) {
      throw new IllegalArgumentException("line " + (line + 1));
    }
    return matcher.group(1);
  }

  private ClusterVersion oldestReader() {
    boolean hasNewerLines = clusterId.id() != 0 || incarnation != Incarnation.FIRST || base != 0;
    return version.orLater(hasNewerLines ? ClusterVersion.V0_2 : ClusterVersion.V0_1);
  }

  String text() {
    StringBuilder lines = new StringBuilder();
    lines.append("format=").append(oldestReader().format());
    lines.append("\ncluster=").append(cluster);
    lines.append("\nmember=").append(member);
    lines.append("\nterm=").append(term);
    lines.append("\nindex=").append(index).append('\n');
    if (clusterId.id() != 0) {
      lines.append(clusterId.isCertain() ? "founding=" : "offered=");
      lines.append(ClusterId.text(clusterId.id())).append('\n');
    }
    if (incarnation != Incarnation.FIRST) {
      lines.append("incarnation=").append(incarnation).append('\n');
    }
    if (base != 0) {
      lines.append(String.format(Locale.ROOT, "base=%016x", base)).append('\n');
    }
    return Checksums.seal(lines.toString());
  }

  /** A copy advanced to {@code laterTerm} and {@code laterIndex}; neither value ever decreases. */
  DirectoryIdentity with(long laterTerm, long laterIndex) {
    return new DirectoryIdentity(
        cluster,
        member,
        Math.max(term, laterTerm),
        Math.max(index, laterIndex),
        clusterId,
        incarnation,
        base,
        version);
  }

  /** A copy that does not require any log entry. */
  DirectoryIdentity withoutIndex() {
    return new DirectoryIdentity(cluster, member, term, 0, clusterId, incarnation, base, version);
  }

  DirectoryIdentity with(ClusterId other) {
    return new DirectoryIdentity(cluster, member, term, index, other, incarnation, base, version);
  }

  DirectoryIdentity with(int other) {
    return new DirectoryIdentity(cluster, member, term, index, clusterId, other, base, version);
  }

  /** A copy for a directory restored from a backup. */
  DirectoryIdentity withBase(long restored) {
    return new DirectoryIdentity(
        cluster, member, term, index, clusterId, incarnation, restored, version);
  }

  /** A copy that releases older than {@code oldest} reject. */
  DirectoryIdentity with(ClusterVersion oldest) {
    ClusterVersion raised = version.orLater(versionOf(oldest.format()));
    return new DirectoryIdentity(
        cluster, member, term, index, clusterId, incarnation, base, raised);
  }

  /** Whether the member may have voted or acknowledged entries. */
  boolean hasParticipated() {
    return term > 0 || index > 0;
  }

  /** Whether the member has not joined any cluster yet, so this only reflects its configuration. */
  boolean isBlank() {
    return equals(new DirectoryIdentity(cluster, member, 0, 0).with(version));
  }
}
