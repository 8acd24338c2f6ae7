package io.replistore.raft.internal.control.bootstrap;

import static io.replistore.raft.internal.control.bootstrap.BootstrapReport.IN_CLUSTER;
import static io.replistore.raft.internal.control.bootstrap.BootstrapReport.NOT_RESTORED;
import static io.replistore.raft.internal.control.bootstrap.BootstrapReport.OLDER_RELEASE;
import static io.replistore.raft.internal.control.bootstrap.BootstrapReport.OTHER_BACKUP;
import static io.replistore.raft.internal.control.bootstrap.BootstrapReport.PREPARING;
import static io.replistore.raft.internal.control.bootstrap.BootstrapReport.READY;
import static io.replistore.raft.internal.control.bootstrap.BootstrapReport.UNCOMMITTED;
import static io.replistore.raft.internal.control.bootstrap.BootstrapReport.UNKNOWN;
import static io.replistore.raft.internal.control.bootstrap.BootstrapReport.UNREACHABLE;
import static io.replistore.raft.internal.control.bootstrap.BootstrapReport.WAITING;

import io.replistore.api.internal.HealthReasons;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a member without data bootstraps a cluster, joins one, or waits. A pure function;
 * the first matching row applies:
 *
 * <pre>
 * situation                                                         decision
 * any instance has the data of a cluster                            JOIN
 * an initial member or a caller is too old, or has no cluster ID    WAIT
 * an initial member is missing, unless a majority is restored       WAIT
 * rule JOIN or NEVER                                                WAIT
 * discovery has no result yet, and waiting does no harm             WAIT
 * a discovered address has not responded yet, or may have data      WAIT
 * the listening period is not over                                  WAIT
 * the backup target has not been read                               READ_BACKUP
 * it would start empty, and may have scheduled backups              WAIT
 * another initial member is still at one of the last five rows      WAIT
 * otherwise                                                         BOOTSTRAP
 * </pre>
 *
 * <p>An acknowledged write is on a majority of the voters. While those are the initial members, one
 * of them reports it. Once the votes have moved, only other instances can: they are asked if
 * discovery finds them, and otherwise they call during the listening period.
 *
 * <p>An unreachable member that will never start looks the same as one that has all the data, so
 * all initial members must respond. Only an operator can count one as lost, by restoring a backup
 * on a majority.
 *
 * <p>No decision is final before the member holds a log entry; see {@link #isJoinPointless}.
 */
public final class BootstrapPolicy {
  /** The shortest listening period, to which a pending request reduces a longer one. */
  public static final Duration LISTENING_MIN = Duration.ofSeconds(2);

  /** How long a restored majority, or a sole initial member, waits for others in any case. */
  public static final Duration WAIT_MIN = Duration.ofSeconds(3);

  /** How long to wait for a result from discovery if no request needs a leader. */
  static final Duration DISCOVERY_WAIT = Duration.ofSeconds(30);

  private BootstrapPolicy() {}

  /** With whom this member may bootstrap a cluster. */
  public enum Rule {
    /** With the other initial members. */
    ALL,
    /** This member is the only one; members that joined it earlier will contact it. */
    ALONE,
    /** This is an initial member, but bootstrap is disabled. */
    NEVER,
    /** This is not an initial member. */
    JOIN
  }

  /** The initial state with which this member would bootstrap. */
  enum Seed {
    EMPTY,
    /** Unknown until the target of {@code restoreFrom} has been read. */
    PENDING,
    /** A backup from that target, which is discarded if a cluster turns up. */
    STAGED,
    /** A staged backup that became this member's data before it withdrew or restarted. */
    ADOPTED,
    /** A backup that the operator restored, which is an explicit request for a new cluster. */
    RESTORED;

    /** Whether a backup is already this member's data, and cannot be discarded. */
    boolean isBound() {
      return this == ADOPTED || this == RESTORED;
    }
  }

  /**
   * What is known about other instances.
   *
   * @param founders the other initial members, by name
   * @param callers other instances that have contacted this member
   * @param discovered the instances at discovered addresses, by address
   * @param isDiscoveryPending whether discovery is configured and has not succeeded yet
   */
  record Peers(
      Map<String, BootstrapReport> founders,
      Map<String, BootstrapReport> callers,
      Map<String, BootstrapReport> discovered,
      boolean isDiscoveryPending) {}

  /**
   * The input of the decision.
   *
   * @param waited the time since this member was opened
   * @param listeningPeriod the time within which a running member contacts this one
   * @param needsLeader whether a request on an initial member has used up half of its timeout
   * @param ownBackups see {@link OwnBackups#obstacle}
   */
  record Observation(
      Rule rule,
      Seed seed,
      Peers peers,
      Duration waited,
      Duration listeningPeriod,
      boolean needsLeader,
      Optional<String> ownBackups) {
    private boolean hasWaited(Duration time) {
      return waited.compareTo(time) >= 0;
    }
  }

  enum Action {
    WAIT,
    /** Read the target of {@code restoreFrom}, and decide again. */
    READ_BACKUP,
    /** Start as an initial member of a new cluster. */
    BOOTSTRAP,
    /** Start as a new incarnation, and wait to be admitted. */
    JOIN
  }

  /** An action, and the reason to show to the operator. */
  record Decision(Action action, String reason) {}

  static Decision decide(Observation now) {
    Peers peers = now.peers();
    List<String> inCluster =
        names(IN_CLUSTER::equals, List.of(peers.founders(), peers.callers(), peers.discovered()));
    if (!inCluster.isEmpty()) {
      return new Decision(Action.JOIN, inCluster + " reported an existing cluster");
    }
    List<String> older = older(peers);
    if (!older.isEmpty()) {
      return new Decision(
          Action.WAIT,
          ownState(now)
              + ", and "
              + older
              + " run an old release, or have not migrated its data yet: stop all members, then start a majority of those with data with this release");
    }
    List<String> missing = founders(now, state -> !isPresent(state, now.seed()));
    Optional<String> obstacle =
        missingFounders(now, missing).or(() -> forbidden(now.rule())).or(() -> searching(now));
    if (obstacle.isPresent()) {
      return new Decision(Action.WAIT, obstacle.get());
    }
    if (now.seed() == Seed.PENDING) {
      return new Decision(
          Action.READ_BACKUP, "this member has no data and is reading the target of restoreFrom");
    }
    if (now.ownBackups().isPresent()) {
      return new Decision(Action.WAIT, ownState(now) + " and " + now.ownBackups().get());
    }
    List<String> preparing = founders(now, PREPARING::equals);
    if (!preparing.isEmpty()) {
      return new Decision(
          Action.WAIT,
          ownState(now)
              + " and is waiting for "
              + preparing
              + " to finish looking for an existing cluster or a backup; if this persists, their logs have the reason");
    }
    return new Decision(
        Action.BOOTSTRAP,
        missing.isEmpty()
            ? "no reachable instance knows of a cluster"
            : "a majority was restored from a backup, and " + missing + " did not take part");
  }

  /**
   * Whether a member that waits to be admitted must decide again, because every instance that could
   * have admitted it has responded without data. A sole initial member knows no such instance
   * unless one has called.
   */
  static boolean isJoinPointless(Observation now) {
    Peers peers = now.peers();
    List<Map<String, BootstrapReport>> all =
        List.of(peers.founders(), peers.callers(), peers.discovered());
    return now.rule() != Rule.JOIN
        && (!peers.founders().isEmpty() || !names(BootstrapPolicy::isEmpty, all).isEmpty())
        && founders(now, state -> !isEmpty(state) && state != OTHER_BACKUP).isEmpty()
        && names(state -> state == IN_CLUSTER || state == OLDER_RELEASE, all).isEmpty();
  }

  /** Their cluster can admit this member only once it has a leader of this release, and an ID. */
  private static List<String> older(Peers peers) {
    return names(OLDER_RELEASE::equals, List.of(peers.founders(), peers.callers()));
  }

  private static boolean isEmpty(BootstrapReport state) {
    return state == READY || state == PREPARING || state == WAITING || state == NOT_RESTORED;
  }

  /**
   * Whether the other initial members must not count on this one yet. Only a former leader may have
   * backups, so the others wait with it. Members that start from a backup do not wait with an empty
   * one: they create no empty cluster, and it joins theirs.
   */
  static boolean isPreparing(Observation now) {
    return forbidden(now.rule()).isEmpty()
        && (now.seed() != Seed.EMPTY || founders(now, OTHER_BACKUP::equals).isEmpty())
        && (now.seed() == Seed.PENDING
            || !older(now.peers()).isEmpty()
            || searching(now).isPresent()
            || now.ownBackups().isPresent());
  }

  /** Backups can be compared only after this member has read its own. */
  private static boolean isPresent(BootstrapReport state, Seed own) {
    return state == READY || state == PREPARING || (own == Seed.PENDING && state == OTHER_BACKUP);
  }

  private static Optional<String> missingFounders(Observation now, List<String> missing) {
    if (missing.isEmpty() || isMajorityRestored(now, missing)) {
      return Optional.empty();
    }
    List<String> different = founders(now, state -> state == OTHER_BACKUP || state == NOT_RESTORED);
    if (!different.isEmpty() && now.seed() != Seed.PENDING) {
      return Optional.of(otherBackup(now.seed(), different));
    }
    List<String> waiting = founders(now, WAITING::equals);
    if (missing.equals(waiting)) {
      return Optional.of(
          ownState(now)
              + ", and "
              + waiting
              + " are waiting to join a cluster that they have seen: start its members, or restart "
              + waiting
              + " if its data is lost");
    }
    return Optional.of(
        ownState(now)
            + " and is waiting for "
            + missing
            + " to report whether a cluster already exists"
            + remedy(now, missing));
  }

  private static String otherBackup(Seed seed, List<String> others) {
    return switch (seed) {
      case STAGED ->
          "this member found a backup in the target of restoreFrom, but "
              + others
              + " found a different backup or none: give all initial members the same restoreFrom, and restart them";
      case EMPTY ->
          "this member has no backup to start from, but "
              + others
              + " would restore one: give all initial members the same restoreFrom, or restore the same backup on them, and restart them";
      default ->
          "this member was restored from a different backup than "
              + others
              + ", or with other options or another release, or only one of them was restored: restore the same backup in the same way into empty directories on all initial members, and start all other members with empty directories";
    };
  }

  private static String remedy(Observation now, List<String> missing) {
    String start = ": start them, with empty directories if their data is lost";
    boolean mayBeNew =
        now.rule() == Rule.ALL
            && missing.equals(founders(now, state -> state == UNKNOWN || state == UNREACHABLE));
    return switch (now.seed()) {
      case RESTORED -> ": start them, after restoring the same backup on any that has no data";
      case STAGED, ADOPTED -> ", which may have newer data than the backup" + start;
      case EMPTY, PENDING ->
          mayBeNew
              ? start
                  + "; only if this cluster has never run, you can instead remove them from the initial members (peers) of all members, and add them later"
              : start;
    };
  }

  /** The list of problems takes a member without data for one that may have lost it. */
  private static String ownState(Observation now) {
    return now.seed().isBound()
        ? "this member was restored from a backup"
        : HealthReasons.NO_OWN_DATA;
  }

  /** {@code restoreFrom} does not count: no operator has decided that the others are lost. */
  private static boolean isMajorityRestored(Observation now, List<String> missing) {
    int all = now.peers().founders().size() + 1;
    return now.seed() == Seed.RESTORED
        && all - missing.size() > all / 2
        && missing.equals(founders(now, state -> state == UNREACHABLE || state == NOT_RESTORED))
        && now.hasWaited(WAIT_MIN);
  }

  private static Optional<String> forbidden(Rule rule) {
    return switch (rule) {
      case JOIN ->
          Optional.of(
              "this member has no data, and no member of the cluster has responded yet: start the cluster, or correct the addresses in join or discovery");
      case NEVER ->
          Optional.of(
              "this member has no data, and neverBootstraps() prevents it from bootstrapping a cluster: if no other member has the data, restore a backup, or start all initial members without that option");
      case ALL, ALONE -> Optional.empty();
    };
  }

  /** Why an existing cluster may still turn up; empty if the search is over. */
  private static Optional<String> searching(Observation now) {
    if (!now.seed().isBound()) {
      if (now.peers().isDiscoveryPending()
          && !now.needsLeader()
          && !now.hasWaited(DISCOVERY_WAIT)) {
        return Optional.of(
            "this member has no data and is waiting up to "
                + DISCOVERY_WAIT.toSeconds()
                + " s for a result from discovery");
      }
      List<String> doubtful =
          names(state -> mayHaveData(state, now.seed()), List.of(now.peers().discovered()));
      if (!doubtful.isEmpty()) {
        return Optional.of(
            "this member has no data, and the instances at "
                + doubtful
                + " may have some: if they belong to another cluster, rename this one or remove them from discovery");
      }
    }
    boolean isShortened = now.rule() != Rule.ALONE && now.needsLeader();
    return now.hasWaited(now.listeningPeriod()) || isShortened
        ? Optional.empty()
        : Optional.of(
            ownState(now)
                + " and is listening for an existing cluster, for up to "
                + now.listeningPeriod().toSeconds()
                + " s");
  }

  private static boolean mayHaveData(BootstrapReport state, Seed own) {
    return state == UNKNOWN
        || state == UNCOMMITTED
        || state == OLDER_RELEASE
        || (state == OTHER_BACKUP && own == Seed.EMPTY);
  }

  private static List<String> founders(Observation now, Predicate<BootstrapReport> test) {
    return names(test, List.of(now.peers().founders()));
  }

  private static List<String> names(
      Predicate<BootstrapReport> test, List<Map<String, BootstrapReport>> maps) {
    Stream<Map.Entry<String, BootstrapReport>> all =
        maps.stream().flatMap(m -> m.entrySet().stream());
    return all.filter(peer -> test.test(peer.getValue())).map(Map.Entry::getKey).sorted().toList();
  }
}
