package io.replistore.raft.internal.common.wire;

import io.replistore.api.cluster.MemberId;
import java.util.List;

/**
 * What a member reports to the others about its volume.
 *
 * @param isReclaiming whether it is freeing space, so that a full volume may not stay full
 * @param usedBytes the size of its files
 * @param freeBytes the free space
 * @param stateBytesMax the size at which its state leaves no space for more history
 * @param writtenBytes all versions that it has ever applied, as the quota counts them
 * @param snapshotBytes the estimated size of the smallest snapshot that it could send
 * @param needsSnapshot whether it asks the receiver, its leader, for a snapshot within {@code
 *     stateBytesMax}
 */
public record SpaceReport(
    MemberId member,
    Level level,
    boolean isReclaiming,
    long usedBytes,
    long freeBytes,
    long stateBytesMax,
    long writtenBytes,
    long snapshotBytes,
    boolean needsSnapshot) {
  private static final int FORMAT = 1;
  private static final EnumCode<Level> LEVEL =
      new EnumCode<>("level", List.of(Level.AMPLE, Level.LIMITED, Level.FULL, Level.OUTGROWN));

  /** How much space is left. */
  public enum Level {
    /** The free space is too large to matter, or unknown. */
    AMPLE,
    LIMITED,
    /** Only the reserve is left, and other programs take a part of the volume. */
    FULL,
    /** Only the reserve is left, although the store has the volume to itself. */
    OUTGROWN;

    public boolean isFull() {
      return this == FULL || this == OUTGROWN;
    }
  }

  byte[] encode() {
    HessianWriter out = new HessianWriter(64).putInt(FORMAT).putId(member);
    LEVEL
        .write(out, level)
        .putBoolean(isReclaiming)
        .putLong(usedBytes)
        .putLong(freeBytes)
        .putLong(stateBytesMax);
    return out.putLong(writtenBytes).putLong(snapshotBytes).putBoolean(needsSnapshot).toByteArray();
  }

  static SpaceReport decode(byte[] bytes) {
    return HessianReader.decode(
        bytes,
        "space report",
        FORMAT,
        in ->
            new SpaceReport(
                in.takeId(),
                LEVEL.read(in),
                in.takeBoolean("reclaiming"),
                in.takeLong("used bytes"),
                in.takeLong("free bytes"),
                in.takeLong("state limit"),
                in.takeLong("written bytes"),
                in.takeLong("snapshot bytes"),
                in.takeBoolean("needs snapshot")));
  }
}
