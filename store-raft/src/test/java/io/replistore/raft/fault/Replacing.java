package io.replistore.raft.fault;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces members. The controller reuses the old member's name, which a cluster does not allow. So
 * the k-th member in a slot is named {@code name-k}, after the suffix of its directory.
 */
final class Replacing extends Thread {
  private static final Pattern GENERATION = Pattern.compile(".*?([0-9]+)");
  private static final int GENERATIONS_MAX = 1_000;
  private static final long POLL_MILLIS = 500;

  private final ReplicatedStore store;

  Replacing(ReplicatedStore store) {
    super("promoting");
    this.store = store;
    setDaemon(true);
  }

  /** The name of the member whose directory is {@code data}. */
  static String nameOf(String place, Path data) {
    Matcher matcher = GENERATION.matcher(String.valueOf(data.getFileName()));
    int generation = matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
    return generation == 0 ? place : place + "-" + generation;
  }

  /** Removes the current member of this slot. */
  void remove(String place, String address) {
    Optional<Member> there =
        store.cluster().membership().list().stream()
            .filter(member -> member.address().equals(address))
            .findFirst();
    MemberId id = there.map(Member::id).orElse(MemberId.of(place));
    if (there.isEmpty()) {
      throw new MemberNotFoundException(id);
    }
    store.cluster().membership().remove(id);
  }

  /** Adds the next member of this slot, as a learner. */
  void add(String place, String address) {
    for (int generation = 1; generation <= GENERATIONS_MAX; generation++) {
      try {
        store.cluster().membership().addLearner(MemberId.of(place + "-" + generation), address);
        return;
      } catch (MemberRemovedException e) {
        // That name belonged to an earlier member.
      } catch (MemberExistsException e) {
        if (e.existing().address().equals(address)) {
          return;
        }
        throw e;
      }
    }
  }

  /** Waits until this member is a voter, because only then may the next one be lost. */
  void awaitVote() {
    MemberId self = store.cluster().self();
    while (store.cluster().members().stream()
        .noneMatch(member -> member.id().equals(self) && member.voter())) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  /** Promotes any learner once it has caught up, whichever member has added it. */
  @Override
  public void run() {
    while (true) {
      try {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        if (store.status().isLeader()) {
          store.cluster().members().stream()
              .filter(member -> !member.voter())
              .forEach(member -> store.cluster().membership().promote(member.id()));
        }
      } catch (StoreException e) {
        // It has not caught up, or the leader has changed.
      } catch (InterruptedException e) {
        return;
      }
    }
  }
}
