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
    /** Only the reserve is left, through no fault of the data. It lasts for some more writes. */
    CROWDED,
    /** The same, but the member needs the rest for deletes, or is trying to free space. */
    FULL,
    /** Only the reserve is left, because the store has filled the volume. */
    OUTGROWN;

    public boolean isFull() {
      return this != AMPLE && this != LIMITED;
    }
  }

  /**
   * Releases before 0.7.0 lack {@link Level#CROWDED}, and must not reject puts for it. Its encoding
   * is a limited member that reclaims, which they never send.
   */
  byte[] encode() {
    boolean isCrowded = level == Level.CROWDED;
    HessianWriter out = new HessianWriter(64).putInt(FORMAT).putId(member);
    LEVEL
        .write(out, isCrowded ? Level.LIMITED : level)
        .putBoolean(isCrowded || isReclaiming)
        .putLong(usedBytes)
        .putLong(freeBytes)
        .putLong(stateBytesMax);
    return out.putLong(writtenBytes).putLong(snapshotBytes).putBoolean(needsSnapshot).toByteArray();
  }

  static SpaceReport decode(byte[] bytes) {
    return HessianReader.decode(bytes, "space report", FORMAT, SpaceReport::read);
  }

  private static SpaceReport read(HessianReader in) {
    MemberId member = in.takeId();
    Level level = LEVEL.read(in);
    boolean isReclaiming = in.takeBoolean("reclaiming");
    boolean isCrowded = level == Level.LIMITED && isReclaiming;
    return new SpaceReport(
        member,
        isCrowded ? Level.CROWDED : level,
        isReclaiming && !isCrowded,
        in.takeLong("used bytes"),
        in.takeLong("free bytes"),
        in.takeLong("state limit"),
        in.takeLong("written bytes"),
        in.takeLong("snapshot bytes"),
        in.takeBoolean("needs snapshot"));
  }
}
