package io.replistore.raft.internal.founding;

import static io.replistore.raft.internal.founding.PeerState.IN_CLUSTER;
import static io.replistore.raft.internal.founding.PeerState.NOT_RESTORED;
import static io.replistore.raft.internal.founding.PeerState.OLDER_RELEASE;
import static io.replistore.raft.internal.founding.PeerState.OTHER_BACKUP;
import static io.replistore.raft.internal.founding.PeerState.STARTING;
import static io.replistore.raft.internal.founding.PeerState.UNREACHABLE;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a member without data bootstraps a cluster, joins one, or waits. A pure function;
 * the first matching row applies:
 *
 * <pre>
 * situation                                                        decision
 * any instance is in a cluster                                     JOIN
 * any instance runs 0.1.0 or has its data                          START_AS_OLDER_RELEASE
 * rule JOIN or NEVER                                               WAIT
 * rule ALONE: the listening period is over                         BOOTSTRAP
 * all initial members are empty                                    BOOTSTRAP
 * rule MAJORITY: a majority is empty, the rest is unreachable,
 *   the listening period is over, and waiting longer would harm    BOOTSTRAP
 * otherwise                                                        WAIT
 * </pre>
 *
 * <p>An acknowledged write is on a majority, so a second cluster cannot arise while all initial
 * members are required and one of them knows of the first.
 *
 * <p>An unreachable member that will never start looks the same as one that is still starting and
 * has all the data, as when one instance grows to three. A majority therefore bootstraps as late as
 * it can: when a request on one of its members would otherwise time out, or after {@link
 * #MAJORITY_WAIT_MAX}. Until then it has no log and has served nothing, so it can still join.
 */
public final class BootstrapPolicy {
  /** How long a majority waits for the rest if no request needs a leader. */
  static final Duration MAJORITY_WAIT_MAX = Duration.ofSeconds(30);

  private BootstrapPolicy() {}

  /** How many initial members must be present to bootstrap a cluster. */
  public enum Rule {
    ALL,
    MAJORITY,
    /** This member is the only one; members that joined it earlier will contact it. */
    ALONE,
    /** This is an initial member, but bootstrap is disabled. */
    NEVER,
    /** This is not an initial member. */
    JOIN
  }

  /**
   * The input of the decision.
   *
   * @param founders the other initial members, by name
   * @param others all other instances that this member knows of
   * @param isRestored whether this member starts from a backup
   * @param waited the time since this member was opened
   * @param listeningPeriod the time within which a running member contacts this one
   * @param needsLeader whether a request on this member has used up half of its timeout
   */
  record Situation(
      Rule rule,
      Map<String, PeerState> founders,
      Map<String, PeerState> others,
      boolean isRestored,
      Duration waited,
      Duration listeningPeriod,
      boolean needsLeader) {
    private List<String> foundersThat(Predicate<PeerState> test) {
      return names(founders.entrySet().stream(), test);
    }

    private List<String> allThat(Predicate<PeerState> test) {
      return names(Stream.concat(founders.entrySet().stream(), others.entrySet().stream()), test);
    }

    private static List<String> names(
        Stream<Map.Entry<String, PeerState>> peers, Predicate<PeerState> test) {
      return peers.filter(p -> test.test(p.getValue())).map(Map.Entry::getKey).sorted().toList();
    }

    private boolean hasWaited(Duration time) {
      return waited.compareTo(time) >= 0;
    }
  }

  enum Action {
    WAIT,
    /** Start as an initial member of a new cluster. */
    BOOTSTRAP,
    /** Start as a new incarnation, and wait to be admitted. */
    JOIN,
    /** Start as the first incarnation, the only one that 0.1.0 knows. */
    START_AS_OLDER_RELEASE
  }

  /** An action, and the reason to show to the operator. */
  record Decision(Action action, String reason) {}

  static Decision decide(Situation now) {
    List<String> inCluster = now.allThat(IN_CLUSTER::equals);
    if (!inCluster.isEmpty()) {
      return new Decision(Action.JOIN, inCluster + " reported an existing cluster");
    }
    List<String> older = now.allThat(OLDER_RELEASE::equals);
    if (!older.isEmpty()) {
      return new Decision(Action.START_AS_OLDER_RELEASE, older + " may run release 0.1.0");
    }
    List<String> missing = now.foundersThat(state -> !state.isEmpty());
    if (now.rule() == Rule.ALONE && now.hasWaited(now.listeningPeriod())) {
      return new Decision(Action.BOOTSTRAP, "no other member has contacted this one");
    }
    if (missing.isEmpty() && (now.rule() == Rule.ALL || now.rule() == Rule.MAJORITY)) {
      return new Decision(Action.BOOTSTRAP, "no initial member knows of a cluster");
    }
    if (now.rule() == Rule.MAJORITY && isMajorityAlone(now) && !canWaitLonger(now)) {
      return new Decision(
          Action.BOOTSTRAP,
          "a majority of the initial members knows of no cluster, and is starting without "
              + missing);
    }
    return new Decision(Action.WAIT, reasonToWait(now, missing));
  }

  private static boolean isMajorityAlone(Situation now) {
    int all = now.founders().size() + 1;
    int empty = now.foundersThat(PeerState::isEmpty).size() + 1;
    int absent = now.foundersThat(state -> state == UNREACHABLE || state == NOT_RESTORED).size();
    return empty > all / 2 && empty + absent == all;
  }

  /** A restore is an explicit request for a new cluster. */
  private static boolean canWaitLonger(Situation now) {
    boolean isDue =
        now.needsLeader()
            || now.isRestored()
            || now.founders().containsValue(STARTING)
            || now.hasWaited(MAJORITY_WAIT_MAX);
    return !isDue || !now.hasWaited(now.listeningPeriod());
  }

  private static String reasonToWait(Situation now, List<String> missing) {
    List<String> different = now.allThat(state -> state == OTHER_BACKUP || state == NOT_RESTORED);
    if (!different.isEmpty()) {
      return "this member was restored from a different backup than "
          + different
          + ", or is the only restored member: restore the same backup into empty directories on all initial members, and start all other members with empty directories";
    }
    if (!missing.isEmpty()) {
      return "this member has no data and is waiting for "
          + missing
          + " to report whether a cluster already exists";
    }
    return now.rule() == Rule.NEVER
        ? "this member has no data, and neverFounds() prevents it from bootstrapping a cluster: if no other member has the data, restore a backup, or start all initial members without that option"
        : "this member has no data, and no member of the cluster has responded yet";
  }
}
