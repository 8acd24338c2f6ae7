package io.replistore.history.traffic;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.Leader;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.history.LockHistory.Directory;
import io.replistore.history.LockHistory.Holding;
import io.replistore.history.LockHistory.Proclamation;
import io.replistore.history.LockHistory.Proclamation.How;
import io.replistore.history.LockHistory.Sighting;
import io.replistore.history.LockHistory.Stay;
import io.replistore.history.LockHistory.Wait;
import io.replistore.history.Operation.Incarnation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Campaigns in an election. As the leader it proclaims a value, then resigns, withdraws or
 * continues.
 */
final class ElectionClient extends RecipeClient {
  private static final Directory ELECTION = new Directory("election", "one");
  private static final int ROUNDS = 8;

  /** Long enough to detect a waiter that is never notified. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(2);

  ElectionClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
  }

  /** The candidate was notified that it leads. */
  private record Elected(Leadership leadership, long received) {}

  private final class Candidate implements CandidateListener {
    final BlockingQueue<Elected> elected = new LinkedBlockingQueue<>();

    @Override
    public void onElected(Leadership leadership) {
      elected.add(new Elected(leadership, now()));
    }

    @Override
    public void onRevoked(LossReason reason) {
      // The leadership itself reports that it is no longer held.
    }
  }

  private long now() {
    return traffic().recorder().now();
  }

  @Override
  void use(Incarnation incarnation, Coordination recipes) {
    Session session = recipes.openSession(o -> o.ttl(traffic().ttl()));
    List<Wait> waits = new ArrayList<>();
    try (session) {
      Election election = session.election(ELECTION.name());
      String observer = tag();
      Subscription subscription = election.observe(leader -> observed(observer, leader));
      try {
        stand(election, session, incarnation, waits);
      } finally {
        subscription.close();
      }
    } finally {
      traffic().recorder().stay(new Stay(ELECTION, session.lease(), session.ttl(), waits, now()));
    }
  }

  private void observed(String observer, Optional<Leader> leader) {
    traffic().recorder().sighting(sighting(observer, OptionalLong.empty(), now(), leader));
  }

  private static Sighting sighting(
      String observer, OptionalLong requested, long reported, Optional<Leader> leader) {
    return new Sighting(
        observer,
        ELECTION,
        requested,
        reported,
        leader.map(l -> OptionalLong.of(l.token().value())).orElse(OptionalLong.empty()),
        leader.map(Leader::value).orElse(Bytes.empty()));
  }

  private void stand(
      Election election, Session session, Incarnation incarnation, List<Wait> waits) {
    Candidate candidate = new Candidate();
    boolean patient = chance(0.5);
    long requested = now();
    try (Candidacy candidacy = election.join(tag(), candidate)) {
      for (int i = 0; session.isAlive() && continues(i, patient, requested); i++) {
        query(election);
        Elected elected = await(candidate);
        if (elected != null) {
          waits.add(new Wait(requested, elected.received()));
          lead(elected, incarnation, requested);
          requested = now();
          if (chance(0.5) && !traffic().isOver()) {
            elected.leadership().resign();
          } else {
            return;
          }
        }
      }
      waits.add(new Wait(requested, now()));
    }
  }

  /** A patient candidate also waits for its turn at the end, when the others leave. */
  private boolean continues(int round, boolean patient, long requested) {
    return patient ? now() - requested < WAIT_MAX.toNanos() : round < ROUNDS && !traffic().isOver();
  }

  private Elected await(Candidate candidate) {
    try {
      return candidate.elected.poll(traffic().ttl().toMillis() / 10, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  private void query(Election election) {
    long requested = now();
    try {
      Optional<Leader> leader = election.leader();
      traffic().recorder().sighting(sighting(name(), OptionalLong.of(requested), now(), leader));
    } catch (StoreException e) {
      // The outcome is unknown.
    }
  }

  private void lead(Elected elected, Incarnation incarnation, long requested) {
    Leadership leadership = elected.leadership();
    long until = elected.received();
    for (int i = random().nextInt(3); i >= 0; i--) {
      long now = now();
      until = leadership.isHeld() ? now : until;
      traffic()
          .recorder()
          .holding(
              new Holding(
                  name(),
                  incarnation,
                  ELECTION,
                  key(leadership),
                  leadership.token().value(),
                  requested,
                  elected.received(),
                  until));
      proclaim(leadership);
      pause(traffic().options().pause());
    }
  }

  private static Bytes key(Leadership leadership) {
    return leadership.guard().range().start();
  }

  private void proclaim(Leadership leadership) {
    Bytes value = Bytes.utf8(tag());
    long call = now();
    How how;
    try {
      leadership.proclaim(value);
      how = How.DONE;
    } catch (IndeterminateException e) {
      how = How.UNKNOWN;
    } catch (StoreException e) {
      how = How.REJECTED;
    }
    traffic()
        .recorder()
        .proclamation(
            new Proclamation(
                ELECTION, key(leadership), leadership.token().value(), value, call, now(), how));
  }
}
