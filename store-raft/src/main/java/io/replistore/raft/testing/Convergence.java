package io.replistore.raft.testing;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.StoreException;
import io.replistore.api.maintenance.StoreHash;
import io.replistore.core.internal.common.time.Deadline;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Waits, with a timeout, until the running members of a cluster agree on a leader or on content.
 */
record Convergence(List<TestMember> members, Duration timeout) {
  /** Stands for a quorum of the voters. */
  static final int MAJORITY = 0;

  /** The pause between checks grows to this, because each check costs CPU time. */
  private static final long POLL_MILLIS_MAX = 25;

  /**
   * Waits for a leader that is known to at least {@code followers} members, including itself, or to
   * a {@link #MAJORITY} of the voters.
   */
  TestMember leader(int followers, Predicate<TestMember> wanted) {
    return await("no leader", () -> findLeader(followers).filter(wanted));
  }

  private Optional<TestMember> findLeader(int followers) {
    members.forEach(TestMember::needLeader);
    List<StoreStatus> known = members.stream().flatMap(member -> member.status().stream()).toList();
    return known.stream()
        .filter(StoreStatus::isLeader)
        .max(Comparator.comparing(StoreStatus::term))
        .flatMap(leader ->
            find(leader.member().name())
                .filter(member -> isKnown(leader, member, known, followers)));
  }

  private static boolean isKnown(
      StoreStatus leader, TestMember member, List<StoreStatus> known, int followers) {
    List<MemberId> following =
        known.stream().filter(one -> follows(one, leader)).map(StoreStatus::member).toList();
    if (followers != MAJORITY) {
      return following.size() >= followers;
    }
    List<MemberId> voters = votersOf(member);
    return following.stream().filter(voters::contains).count() > voters.size() / 2;
  }

  private static List<MemberId> votersOf(TestMember leader) {
    try {
      return leader.store().cluster().members().stream()
          .filter(Member::voter)
          .map(Member::id)
          .toList();
    } catch (MemberStateException e) {
      return List.of(); // it has just been stopped
    }
  }

  private static boolean follows(StoreStatus status, StoreStatus leader) {
    return status.term().equals(leader.term())
        && status.leader().filter(leader.member()::equals).isPresent();
  }

  private Optional<TestMember> find(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  /** Waits until all running members have the same content. */
  void converged() {
    Deadline deadline = Deadline.inRealTime(timeout);
    List<StoreHash> _ =
        await(
            "the members did not converge",
            () -> tryConverge(Duration.ofNanos(Math.max(1, deadline.leftNanos()))));
  }

  private Optional<List<StoreHash>> tryConverge(Duration left) {
    List<TestMember> running =
        members.stream().filter(member -> member.status().isPresent()).toList();
    if (running.isEmpty()) {
      return Optional.of(List.of());
    }
    try {
      // A member that has served a linearizable read has applied everything committed before it.
      running.forEach(member -> member.store().kv().get("?", o -> o.timeout(left)));
      List<StoreHash> hashes = hashes(running);
      boolean isComparable = hashes.stream().allMatch(hashes.getFirst()::isComparableWith);
      if (isComparable && hashes.stream().mapToLong(StoreHash::hash).distinct().count() > 1) {
        throw new AssertionError("the members have different content: " + hashes);
      }
      return isComparable ? Optional.of(hashes) : Optional.empty();
    } catch (StoreException | MemberStateException e) {
      // There is no leader, or a member was compacted, stopped or paused in the meantime.
      return Optional.empty();
    }
  }

  private static List<StoreHash> hashes(List<TestMember> running) {
    return running.stream()
        .map(TestMember::store)
        .map(store -> store.maintenance().hash(store.status().revision()))
        .toList();
  }

  private <T> T await(String failure, Supplier<Optional<T>> check) {
    Deadline deadline = Deadline.inRealTime(timeout);
    Optional<T> found = check.get();
    for (long checks = 1; found.isEmpty(); checks++) {
      if (deadline.isOver()) {
        throw new AssertionError(failure + " within " + timeout + ": " + describe());
      }
      pause(Math.min(1 + checks / 4, POLL_MILLIS_MAX));
      found = check.get();
    }
    return found.get();
  }

  private static void pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting for the cluster", e);
    }
  }

  /** The state of each member, for the message of a failed test. */
  private String describe() {
    return members.stream()
        .map(member ->
            member.name() + " " + member.status().map(Convergence::describe).orElse("not running"))
        .collect(Collectors.joining("; "));
  }

  private static String describe(StoreStatus status) {
    return status.role()
        + " in term "
        + status.term().value()
        + ", leader "
        + status.leader().map(Object::toString).orElse("unknown")
        + ", applied "
        + status.appliedIndex()
        + ", revision "
        + status.revision().value();
  }
}
