package io.replistore.raft.internal.common.wire;

import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The header that describes the sender in each request and response between members:
 *
 * <pre>
 * format (1), flags (1): 1 the cluster ID is certain; the sender: 2 has entries,
 * 4 runs at least 0.3.0, 8 is configured as a peer, 16 needs a leader, 32 is preparing,
 * 64 runs at least 0.4.0, 128 at least 0.5.0;
 * cluster ID (8); incarnation (4): 0 until the bootstrap decision is made; base (8)
 * </pre>
 *
 * <p>A sender without the flag 128 is rejected, and so is release 0.1.0, which has no header.
 *
 * @param clusterId the sender's cluster ID
 * @param hasEntries whether the sender has log entries
 * @param incarnation the number of its {@link Incarnation}
 * @param base identifies the backup that its cluster was restored from; 0 if the cluster started
 *     empty
 * @param version the newest format that the sender reads; 4 also stands for the older ones
 * @param isConfiguredAsPeer whether the sender is configured as one of several initial members
 * @param needsLeader whether the sender has no data and a request that cannot wait any longer
 * @param isPreparing whether the sender has no data and is not ready to bootstrap yet
 */
public record MessageHeader(
    ClusterId clusterId,
    boolean hasEntries,
    int incarnation,
    long base,
    ClusterVersion version,
    boolean isConfiguredAsPeer,
    boolean needsLeader,
    boolean isPreparing) {
  public static final int LENGTH = 22;

  private static final byte FORMAT = 1;
  private static final int CERTAIN = 1;
  private static final int HAS_ENTRIES = 2;
  private static final int CONFIGURED_AS_PEER = 8;
  private static final int NEEDS_LEADER = 16;
  private static final int PREPARING = 32;
  private static final int SINCE_0_5 = 128;

  /** Peers also read the flags of the earlier releases. */
  private static final int ALL_RELEASES = 4 | 64 | SINCE_0_5;

  /** The header of a member that is neither a configured peer nor about to bootstrap. */
  public MessageHeader(ClusterId clusterId, boolean hasEntries, int incarnation, long base) {
    this(clusterId, hasEntries, incarnation, base, ClusterVersion.CURRENT, false, false, false);
  }

  /** This header serialized, followed by {@code message}. */
  public byte[] before(byte[] message) {
    int flags =
        (clusterId.isCertain() ? CERTAIN : 0)
            | (hasEntries ? HAS_ENTRIES : 0)
            | (version.isBefore(ClusterVersion.V0_5) ? 0 : ALL_RELEASES)
            | (isConfiguredAsPeer ? CONFIGURED_AS_PEER : 0)
            | (needsLeader ? NEEDS_LEADER : 0)
            | (isPreparing ? PREPARING : 0);
    return ByteBuffer.allocate(LENGTH + message.length)
        .put(FORMAT)
        .put((byte) flags)
        .putLong(clusterId.id())
        .putInt(incarnation)
        .putLong(base)
        .put(message)
        .array();
  }

  /**
   * Reads the header of {@code bytes}.
   *
   * @throws MalformedMessageException if there is none that this release reads
   */
  public static MessageHeader of(byte[] bytes) {
    if (bytes.length < LENGTH) {
      throw HessianReader.malformed("header");
    }
    ByteBuffer in = ByteBuffer.wrap(bytes);
    HessianReader.requireVersion("a message between members", in.get(), FORMAT);
    int flags = in.get();
    ClusterId clusterId = new ClusterId(in.getLong(), (flags & CERTAIN) != 0);
    return new MessageHeader(
        clusterId,
        (flags & HAS_ENTRIES) != 0,
        in.getInt(),
        in.getLong(),
        (flags & SINCE_0_5) != 0 ? ClusterVersion.V0_5 : ClusterVersion.V0_4,
        (flags & CONFIGURED_AS_PEER) != 0,
        (flags & NEEDS_LEADER) != 0,
        (flags & PREPARING) != 0);
  }

  /** Whether this release works with that of the sender. */
  public boolean isSupported() {
    return !version.isBefore(ClusterVersion.MINIMUM);
  }

  /** Like {@code equals}, whose generated form is slow to link at startup. */
  public boolean isSameAs(MessageHeader other) {
    return Arrays.equals(before(new byte[0]), other.before(new byte[0]));
  }

  /** The message after the header. */
  public static byte[] rest(byte[] bytes) {
    return Arrays.copyOfRange(bytes, LENGTH, bytes.length);
  }

  /** This header as if the sender had no incarnation yet, which a leader needs to admit it. */
  public MessageHeader undecided() {
    return new MessageHeader(
        clusterId, hasEntries, 0, base, version, isConfiguredAsPeer, false, true);
  }

  /** Whether the sender has received entries as a member that joined an existing cluster. */
  public boolean hasJoined() {
    return hasEntries && incarnation > Incarnation.FIRST;
  }

  /**
   * Whether {@code other} may only have the name and the address of a member of this cluster: it
   * has another ID, or it is empty and does not join.
   */
  public boolean suspects(MessageHeader other) {
    return isOtherClusterThan(other)
        || (clusterId.id() != 0
            && other.clusterId.isCertain()
            && clusterId.id() != other.clusterId.id())
        || (hasEntries && other.incarnation == 0);
  }

  /** Whether the two members have data from different bootstraps. */
  public boolean isOtherClusterThan(MessageHeader other) {
    if (clusterId.isCertain() && other.clusterId.isCertain()) {
      return clusterId.id() != other.clusterId.id();
    }
    return isNewerThan(other) || other.isNewerThan(this);
  }

  /**
   * Whether {@code other} has data of an older release, and this cluster was bootstrapped later.
   */
  private boolean isNewerThan(MessageHeader other) {
    return clusterId.isCertain()
        && ClusterId.isOfNewCluster(clusterId.id())
        && !ClusterId.isOfNewCluster(other.clusterId.id())
        && other.hasEntries;
  }
}
