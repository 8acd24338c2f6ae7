package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsManySeeds;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Threads share the watchers and leases of one store, microseconds apart. The clients of the other
 * campaigns each have their own, and pause for much longer than a thread stalls.
 */
@Simulated(seeds = 5)
@NeedsManySeeds
class ThreadsCampaignTest {
  private static final int THREADS = 4;
  private static final int STEPS = 100;

  private Simulation simulation;
  private Random random;
  private ReplicatedStore store;

  @BeforeEach
  void open() {
    simulation = Simulation.current();
    random = simulation.random();
    store = InMemoryStore.create();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void inThreads(Runnable step) throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < THREADS; i++) {
      threads.add(new Thread(() -> repeat(step)));
    }
    threads.forEach(Thread::start);
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private void repeat(Runnable step) {
    for (int i = 0; i < STEPS; i++) {
      step.run();
      simulation.sleep(Duration.ofNanos(random.nextInt(100_000)));
    }
  }

  @Test
  void watches_deliverEachWriteOnceAndNeverGoBack() throws InterruptedException {
    Set<Long> written = new ConcurrentSkipListSet<>();
    List<Follower> followers = new ArrayList<>(List.of(new Follower()));

    inThreads(() -> {
      int choice = random.nextInt(100);
      if (choice == 0) {
        followers.add(new Follower());
      } else if (choice < 10) {
        written.add(store.kv().put("/watched/k", "v").revision().value());
      } else if (choice < 40) {
        store.kv().put("/other", "v");
      } else {
        followers.get(random.nextInt(followers.size())).watcher.requestProgress();
      }
    });

    long newest = store.status().revision().value();
    for (Follower follower : followers) {
      follower.watcher.requestProgress();
      await().until(() -> follower.covered == newest);
      assertThat(follower.events).containsExactlyElementsOf(written);
    }
  }

  /** Watches from the first revision on. */
  private final class Follower {
    final List<Long> events = new ArrayList<>();
    volatile long covered;
    final Watcher watcher =
        store.watch().prefix("/watched/", o -> o.from(Revision.of(1)), this::onSignal);

    private void onSignal(WatchSignal signal) {
      for (Event event : signal.events()) {
        events.add(event.revision().value());
        cover(event.revision().value(), covered + 1, signal);
      }
      if (signal instanceof WatchSignal.Progress progress) {
        cover(progress.revision().value(), covered, signal);
      }
    }

    private void cover(long revision, long lowest, WatchSignal signal) {
      if (revision < lowest) {
        simulation.fail("a watcher at revision " + covered + " received " + signal);
      }
      covered = revision;
    }
  }

  @Test
  void leases_endAtOneMomentForAllRequests() throws InterruptedException {
    List<LeaseId> leases = new ArrayList<>(List.of(grant()));
    Map<LeaseId, Request> ended = new HashMap<>();

    inThreads(() -> {
      LeaseId lease = leases.get(leases.size() - 1);
      Request witness = ended.get(lease);
      Request request = Request.values()[random.nextInt(Request.values().length)];
      if (witness != null && random.nextInt(4) == 0) {
        leases.add(grant());
      } else if (exists(lease, request)) {
        if (witness != null) {
          simulation.fail(request + " finds a lease after " + witness + " found it ended");
        }
      } else if (request != Request.KEEP_ALIVE) { // It fails as soon as the end is certain.
        ended.putIfAbsent(lease, request);
      }
    });

    assertThat(ended).isNotEmpty();
  }

  private LeaseId grant() {
    LeaseId lease = store.leases().grant(Duration.ofMinutes(1)).id();
    store.kv().put("/" + lease, "v", o -> o.lease(lease));
    return lease;
  }

  /** The requests whose response shows whether a lease exists. */
  private enum Request {
    REVOKE,
    PUT,
    KEEP_ALIVE,
    TIME_TO_LIVE,
    LIST,
    GET
  }

  private boolean exists(LeaseId lease, Request request) {
    try {
      return switch (request) {
        case REVOKE -> store.leases().revoke(lease) != null;
        case PUT -> store.kv().put("/" + lease, "v", o -> o.lease(lease)) != null;
        case KEEP_ALIVE -> store.leases().keepAlive(lease) != null;
        case TIME_TO_LIVE -> store.leases().timeToLive(lease) != null;
        case LIST -> store.leases().list().leases().contains(lease);
        case GET -> store.kv().get("/" + lease).exists();
      };
    } catch (LeaseNotFoundException e) {
      return false;
    }
  }
}
