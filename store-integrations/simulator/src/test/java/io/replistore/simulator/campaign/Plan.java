package io.replistore.simulator.campaign;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How the cluster of one seed is deployed.
 *
 * @param voters the number of initial members
 * @param episodes the number of incidents under the full load
 * @param gracePeriod that of the autopilot; empty for manual membership changes
 * @param discovers whether members find each other by discovery instead of {@code peers}
 * @param neverBootstraps whether that option is set after the bootstrap
 * @param restores whether {@code restoreFrom} is set; it needs {@code backsUp}
 * @param isLoopback whether all members are on one machine, which shortens a bootstrap
 * @param hasSmallVolumes whether the disks have sizes; otherwise their free space is unknown
 * @param clients how each client finds the gateways; without clients, members have none
 */
public record Plan(
    int voters,
    boolean hasLearner,
    int episodes,
    Optional<Duration> gracePeriod,
    boolean discovers,
    boolean neverBootstraps,
    boolean backsUp,
    boolean restores,
    boolean isLoopback,
    boolean hasSmallVolumes,
    List<Clients.Routing> clients,
    Tuning tuning) {
  /** About two simulated minutes. */
  private static final int EPISODES_OF_LONG_RUN = 10;

  static Plan draw(Dice dice) {
    // Five members and long runs are rare, because they cost much more CPU time.
    int voters = dice.oneIn(25) ? 5 : dice.oneIn(10) ? 1 : 3;
    int episodes = dice.oneIn(200) ? EPISODES_OF_LONG_RUN : dice.oneIn(8) ? 2 : 1;
    boolean backsUp = dice.oneIn(5);
    Tuning tuning = Tuning.draw(dice, episodes);
    return new Plan(
        voters,
        dice.oneIn(voters == 1 ? 2 : 6),
        episodes,
        dice.either(Optional.empty(), Optional.of(Duration.ofSeconds(dice.oneOf(2, 2, 6)))),
        dice.oneIn(3),
        dice.oneIn(3),
        backsUp,
        backsUp && dice.oneIn(2),
        dice.oneIn(4),
        !tuning.hasTinyQuota() && !tuning.fillsLogMemory() && dice.oneIn(4),
        dice.some(List.of(Clients.Routing.values()), dice.oneOf(0, 0, 0, 1, 1, 2)),
        tuning);
  }

  /** Voters on one machine with default options, for a test that chooses the incident itself. */
  public static Plan ofDefaults(
      int voters, Optional<Duration> gracePeriod, List<Clients.Routing> clients) {
    return new Plan(
        voters,
        false,
        1,
        gracePeriod,
        false,
        false,
        false,
        false,
        true,
        false,
        clients,
        Tuning.DEFAULTS);
  }

  public boolean hasAutopilot() {
    return gracePeriod.isPresent();
  }
}
