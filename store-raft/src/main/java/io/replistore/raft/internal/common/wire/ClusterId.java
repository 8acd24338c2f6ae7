package io.replistore.raft.internal.common.wire;

import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/**
 * The cluster ID, which identifies the bootstrap ("founding") that a member's log comes from. The
 * name is not enough: members that have lost their data can bootstrap a second cluster with the
 * same name, whose terms and indexes also start at 1.
 *
 * @param id random; 0 if an older release bootstrapped the cluster without an ID. Odd if the
 *     cluster has had it since its first entry, even if it was assigned to an existing cluster
 * @param isCertain whether the command that sets the ID is known to be committed. Until then, the
 *     cluster may still end up with a different ID
 */
public record ClusterId(long id, boolean isCertain) {
  /** For a member that knows no cluster ID yet, or whose cluster has none. */
  public static final ClusterId NONE = new ClusterId(0, false);

  public static ClusterId ofNewCluster(SecureRandom random) {
    return new ClusterId(random.nextLong() | 1, false);
  }

  public static ClusterId ofExistingCluster(SecureRandom random) {
    long id = random.nextLong() & ~1L;
    return id == 0 ? ofExistingCluster(random) : new ClusterId(id, false);
  }

  /** Whether this ID was assigned at bootstrap. */
  public static boolean isOfNewCluster(long id) {
    return (id & 1) == 1;
  }

  public static String text(long id) {
    return id == 0 ? "none" : String.format("%016x", id);
  }

  // Written out, because linking the generated methods slows down startup.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ClusterId that && id == that.id && isCertain == that.isCertain;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(id);
  }
}
