package io.replistore.api.cluster;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The time after an upgrade in which the cluster keeps the storage format of the previous release,
 * so that its members can return to that release without losing a write.
 *
 * <pre>{@code
 * store.cluster().rollbackWindow().ifPresent(window -> System.out.println(window.describe()));
 * }</pre>
 *
 * @param release the oldest release that can open the data, such as {@code 0.4.0}
 * @param remaining how much longer all members must run the new release until the upgrade is
 *     finalized; empty if only {@link Cluster#finalizeUpgrade} does that
 * @param awaitedMembers the members that are not known to be running the new release. While there
 *     are any, no time counts
 * @param pendingFeatures descriptions of the features that need the new format
 */
public record RollbackWindow(
    String release,
    Optional<Duration> remaining,
    List<MemberId> awaitedMembers,
    List<String> pendingFeatures) {
  /** Stores unmodifiable copies of the lists. */
  public RollbackWindow {
    awaitedMembers = List.copyOf(awaitedMembers);
    pendingFeatures = List.copyOf(pendingFeatures);
  }

  /**
   * Describes the window in one line for an operator, with the earliest end by this machine's
   * clock.
   */
  public String describe() {
    String end =
        remaining
            .map(left -> "at least " + Instant.now().plus(left).truncatedTo(ChronoUnit.SECONDS))
            .orElse("the upgrade is finalized");
    return "a rollback to "
        + release
        + " is possible until "
        + end
        + (awaitedMembers.isEmpty()
            ? ""
            : "; not known to be running the new release: " + awaitedMembers)
        + (pendingFeatures.isEmpty()
            ? ""
            : "; waiting for the new storage format: " + String.join(", ", pendingFeatures));
  }
}
