package io.replistore.core.internal.store.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.Revision;
import io.replistore.api.error.CorruptionException;
import java.util.List;
import java.util.Optional;

/**
 * The metadata of a store: one value, which is written in the same batch as the data.
 *
 * <pre>
 * "state" -> version(1) appliedIndex(8) appliedTerm(8) revision(8) compact(8) compacted(8)
 *            latestBytes(8) supersededBytes(8) compactedBytes(8) alarmQuotaBytes(8)
 * </pre>
 *
 * @param appliedIndex the last log entry that is part of the data
 * @param appliedTerm the term of that entry
 * @param revision the newest revision
 * @param compactRevision the oldest revision that can be read; -1 if never compacted
 * @param compactedRevision the revision up to which compacted versions were physically removed;
 *     below {@code compactRevision} while removal is in progress or was interrupted
 * @param size the data size
 * @param alarmQuotaBytes the quota that was exceeded, while the {@code NO_SPACE} alarm is raised;
 *     otherwise 0
 * @param jump how the revision of a restored state jumps before the first command. Stored as the
 *     version, so that releases that would jump differently, or not at all, reject the state
 */
public record StoreMeta(
    long appliedIndex,
    long appliedTerm,
    long revision,
    long compactRevision,
    long compactedRevision,
    StoreSize size,
    long alarmQuotaBytes,
    Jump jump) {
  /** A pending revision jump; see {@code JumpTarget}. In the order of their versions, from 1. */
  public enum Jump {
    NONE,
    /** To a revision of 16 digits. Since release 0.3.0. */
    LONG,
    /** To a revision of 14 digits. Since release 0.4.0. */
    SHORT
  }

  /** An empty store: its revision is 1, as in etcd. */
  public static final StoreMeta EMPTY = new StoreMeta(0, 0, 1, -1, -1, StoreSize.EMPTY, 0);

  private static final byte[] KEY = "state".getBytes(UTF_8);
  private static final int LENGTH = 1 + 9 * 8;

  private static final List<Jump> JUMP_BY_VERSION = List.of(Jump.values());

  /** The metadata of a store without a pending revision jump. */
  public StoreMeta(
      long appliedIndex,
      long appliedTerm,
      long revision,
      long compactRevision,
      long compactedRevision,
      StoreSize size,
      long alarmQuotaBytes) {
    this(
        appliedIndex,
        appliedTerm,
        revision,
        compactRevision,
        compactedRevision,
        size,
        alarmQuotaBytes,
        Jump.NONE);
  }

  public static byte[] key() {
    return KEY.clone();
  }

  public byte[] encode() {
    byte[] value = new byte[LENGTH];
    value[0] = (byte) (JUMP_BY_VERSION.indexOf(jump) + 1);
    BigEndian.putLong(value, 1, appliedIndex);
    BigEndian.putLong(value, 9, appliedTerm);
    BigEndian.putLong(value, 17, revision);
    BigEndian.putLong(value, 25, compactRevision);
    BigEndian.putLong(value, 33, compactedRevision);
    BigEndian.putLong(value, 41, size.latestBytes());
    BigEndian.putLong(value, 49, size.supersededBytes());
    BigEndian.putLong(value, 57, size.compactedBytes());
    BigEndian.putLong(value, 65, alarmQuotaBytes);
    return value;
  }

  public static StoreMeta decode(byte[] value) {
    int version = Layout.versionOf(value, (byte) JUMP_BY_VERSION.size(), "the store metadata");
    Layout.checkExactLength(value, LENGTH, "the store metadata");
    StoreMeta meta =
        new StoreMeta(
            BigEndian.getLong(value, 1),
            BigEndian.getLong(value, 9),
            BigEndian.getLong(value, 17),
            BigEndian.getLong(value, 25),
            BigEndian.getLong(value, 33),
            new StoreSize(
                BigEndian.getLong(value, 41),
                BigEndian.getLong(value, 49),
                BigEndian.getLong(value, 57)),
            BigEndian.getLong(value, 65),
            JUMP_BY_VERSION.get(version - 1));
    if (!meta.isPossible()) {
      throw new CorruptionException("the store metadata is inconsistent: " + meta);
    }
    return meta;
  }

  /** A copy that records that old versions were removed up to {@code compacted}. */
  public StoreMeta withCompactedRevision(long compacted) {
    return new StoreMeta(
        appliedIndex,
        appliedTerm,
        revision,
        compactRevision,
        compacted,
        size,
        alarmQuotaBytes,
        jump);
  }

  /** A copy at {@code next}, for a restored store, which has no history to compact. */
  public StoreMeta restoredAt(long next, Jump pending) {
    return new StoreMeta(
        appliedIndex, appliedTerm, next, next, next, size, alarmQuotaBytes, pending);
  }

  /**
   * A copy for the state after log entry {@code index} of a store that continues at revision {@code
   * later}, with everything before that revision compacted.
   */
  public StoreMeta continuingAt(long later, long index, long term) {
    StoreSize present = size.withCompacted(size.supersededBytes());
    return new StoreMeta(index, term, later, later, compactedRevision, present, alarmQuotaBytes);
  }

  /** A copy whose newest versions are larger by {@code bytes}, which may be negative. */
  public StoreMeta withMoreBytes(long bytes) {
    return new StoreMeta(
        appliedIndex,
        appliedTerm,
        revision,
        compactRevision,
        compactedRevision,
        new StoreSize(size.latestBytes() + bytes, size.supersededBytes(), size.compactedBytes()),
        alarmQuotaBytes,
        jump);
  }

  public boolean isJumpPending() {
    return jump != Jump.NONE;
  }

  private boolean isPossible() {
    return revision >= 1
        && appliedIndex >= 0
        && appliedTerm >= 0
        && compactRevision >= -1
        && compactRevision <= revision
        && compactedRevision >= -1
        && compactedRevision <= compactRevision
        && size.isPossible()
        && alarmQuotaBytes >= 0;
  }

  /** The compact revision; empty if the store was never compacted. */
  public Optional<Revision> lastCompaction() {
    return compactRevision < 0 ? Optional.empty() : Optional.of(Revision.of(compactRevision));
  }
}
