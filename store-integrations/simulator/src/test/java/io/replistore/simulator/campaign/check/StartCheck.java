package io.replistore.simulator.campaign.check;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.api.internal.LocalData;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.StoreInternals;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Checks what an application sees directly after each start of its member:
 *
 * <ul>
 *   <li>Beside a leader, and without a fault, the member has every write that was acknowledged
 *       before it began to open. Its views start with those writes, and its watches and
 *       subscriptions do not report them.
 *   <li>No view or configuration reports a key as absent that the member has, or that was stored
 *       before it opened without data.
 *   <li>A watch misses no write that began after its registration, unless it ends.
 *   <li>After a crash, the member has what it had both applied and stored in its log. {@code
 *       StartTest} covers power failures.
 * </ul>
 */
public final class StartCheck {
  /** The default of {@code catchUpTimeout}. */
  private static final Duration OPEN_LIMIT = Duration.ofSeconds(10);

  private static final Duration OBSERVED = Duration.ofSeconds(4);

  private final Simulation simulation;
  private final Deployment deployment;
  private final SimulatedCluster cluster;
  private final WriteLedger ledger;
  private final Map<String, Opening> openings = new HashMap<>();

  /** What is known about the running or the last process of each member. */
  private final Map<SimulatedMember, Life> lives = new HashMap<>();

  /** The state of the cluster when a member began to open. */
  private record Opening(Duration time, int history, Revision acknowledged, Optional<Term> term) {}

  private record Term(Life leader, long number) {}

  private static final class Life {
    private final int failedWrites;
    private long ledTerm;
    private long followedTerm;
    private Revision stored = Revision.ZERO;

    /** Also set if a later process that never opened has lost power. */
    private boolean endedInPowerFailure;

    Life(SimulatedMember member) {
      failedWrites = Internals.failedWrites(member);
    }
  }

  public StartCheck(Simulation simulation, Deployment deployment, WriteLedger ledger) {
    this.simulation = simulation;
    this.deployment = deployment;
    this.cluster = deployment.cluster;
    this.ledger = ledger;
  }

  public void onOpening(String member) {
    lives.forEach((one, life) -> {
      if (one.name().equals(member)) {
        life.ledTerm = 0;
        life.followedTerm = 0;
        // Noted here, because this process may be killed before it has opened.
        life.endedInPowerFailure |= Internals.hasLostPower(one);
      }
    });
    openings.put(
        member, new Opening(simulation.elapsed(), ledger.history(), ledger.newest(), calmTerm()));
  }

  /** The term of a running leader; empty if there is none, or if a fault may hide it. */
  private Optional<Term> calmTerm() {
    return cluster.members().stream()
        .filter(member -> member.isUp() && lives.containsKey(member))
        // A store that is closing no longer tells its listeners that it has stopped leading.
        .filter(member -> !Internals.isStopping(member))
        .filter(member -> deployment.isFounder(member) || hasFollower(lives.get(member)))
        .map(lives::get)
        .filter(life -> life.ledTerm > 0 && Internals.isCalm(simulation, cluster.members()))
        .map(life -> new Term(life, life.ledTerm))
        .findFirst();
  }

  /**
   * After a recovery on a learner, the leader is in nobody's {@code peers}, so no peer can report
   * that leader before it has admitted one of them.
   */
  private boolean hasFollower(Life leader) {
    return cluster.members().stream()
        .filter(member -> member.isUp() && lives.containsKey(member))
        .anyMatch(member -> lives.get(member).followedTerm == leader.ledTerm);
  }

  /** Called in the process of {@code member}, as soon as {@code open} has returned. */
  public void onOpened(SimulatedMember member, ReplicatedStore store) {
    Opening opening = openings.get(member.name());
    boolean isBesideLeader =
        opening.term.isPresent()
            && opening.term.equals(calmTerm())
            && opening.history == ledger.history()
            && simulation.elapsed().minus(opening.time).compareTo(OPEN_LIMIT) < 0;
    Revision known = isBesideLeader ? opening.acknowledged : Revision.ZERO;
    Life life = new Life(member);
    Life last = lives.put(member, life);
    try {
      Revision revision = revisionOf(store);
      require(
          !revision.isBefore(known),
          member + " opens at revision " + revision + ", although " + known + " was acknowledged");
      if (last != null && hasKeptItsFiles(member, last)) {
        require(
            !revision.isBefore(last.stored),
            member + " opens at revision " + revision + ", although it had applied " + last.stored);
      }
      if (!ledger.isStopped()) {
        observe(member, store, known);
        boolean isEmpty = StoreInternals.state(store).machine().appliedIndex() == 0;
        ledger
            .first()
            .filter(write -> isEmpty || !revision.isBefore(write.getValue()))
            .ifPresent(write -> readAtOnce(member, store.readOnly(), "" + write.getKey()));
      }
    } catch (StoreException e) {
      // The member has stopped, or waits for a repair.
    }
    var _ =
        store
            .cluster()
            .addListener((leader, term) -> {
              boolean leads = leader.equals(Optional.of(store.cluster().self()));
              life.ledTerm = leads ? term.value() : 0;
              life.followedTerm = leader.isPresent() && !leads ? term.value() : 0;
            });
    new Thread(() -> recordProgress(store, life), "progress").start();
  }

  private static boolean hasKeptItsFiles(SimulatedMember member, Life last) {
    return !Internals.isDamaged(member)
        && !last.endedInPowerFailure
        && Internals.failedWrites(member) == last.failedWrites;
  }

  private static Revision revisionOf(ReplicatedStore store) {
    return store.kv().get("?", o -> o.serializable()).revision();
  }

  private void recordProgress(ReplicatedStore store, Life life) {
    Dice dice = new Dice(simulation);
    while (!ledger.isStopped()) {
      try {
        Revision revision = revisionOf(store);
        long index = StoreInternals.state(store).machine().appliedIndex();
        dice.sleepUpTo(1_000);
        if (StoreInternals.durableIndex(store) >= index) {
          life.stored = revision;
        }
      } catch (StoreException e) {
        // A repair or a recovery may replace the data.
        life.stored = Revision.ZERO;
        dice.sleepUpTo(1_000);
      }
    }
    life.stored = Revision.ZERO;
  }

  /**
   * Opens a watch, a view and a subscription, none of which may report what is {@code known} as
   * news.
   */
  private void observe(SimulatedMember member, ReplicatedStore store, Revision known) {
    TreeSet<Revision> watched = new TreeSet<>();
    Watcher watcher =
        store
            .watch()
            .prefix(
                WriteLedger.PREFIX,
                signal -> {
                  if (signal instanceof WatchSignal.Events events) {
                    events.events().forEach(event -> watched.add(event.keyValue().modRevision()));
                  }
                });
    Supplier<List<Revision>> laterWrites = ledger.laterWrites();
    int history = ledger.history();
    LiveView view = store.watch().view(KeyRange.prefix(WriteLedger.PREFIX + "1"));
    var _ =
        view.ready()
            .thenRun(() ->
                require(
                    !view.revision().isBefore(known),
                    member + " opens a view before revision " + known));
    Topic<String> topic = store.coordination().topic("starts", Codec.utf8());
    var subscription =
        topic.subscribe(
            TopicStart.now(),
            new TopicListener<>() {
              @Override
              public void onMessages(TopicBatch<String> batch) {
                batch.messages().forEach(message -> requireNew(member, message.revision(), known));
              }

              @Override
              public void onGap(TopicGap gap) {}
            });
    Runnable end =
        () -> {
          try (watcher;
              view;
              subscription) {
            topic.publish(member.name());
            simulation.sleep(OBSERVED);
          } catch (StoreException e) {
            // The cluster is unavailable or full.
          }
          if (!watched.isEmpty() && history == ledger.history()) {
            requireNew(member, watched.first(), known);
            laterWrites.get().stream()
                .filter(revision -> revision.isBefore(watched.last()))
                .forEach(revision ->
                    require(
                        watched.contains(revision),
                        "the first watch of " + member + " misses revision " + revision));
          }
        };
    new Thread(end, "first watch").start();
  }

  /** A read may wait or throw, but must not deny the ledger's key {@code name}. */
  private void readAtOnce(SimulatedMember member, ReplicatedStore store, String name) {
    String key = WriteLedger.PREFIX + name;
    requirePresent(
        "a view on " + member + " reports " + key + " as absent",
        () -> {
          try (LiveView view = store.watch().view(KeyRange.single(Bytes.utf8(key)))) {
            return view.get(key).isPresent();
          }
        });
    if (ClusterExtensions.of(store.cluster()).localData() != LocalData.NO_CLUSTER) {
      requirePresent(
          "a configuration on " + member + " has the default instead of " + key,
          () -> {
            try (ConfigView<Boolean> config =
                store
                    .coordination()
                    .config(WriteLedger.PREFIX, values -> values.find(name).isPresent())) {
              return config.value();
            }
          });
    }
  }

  private void requirePresent(String violation, BooleanSupplier read) {
    int history = ledger.history();
    Runnable check =
        () -> {
          try {
            require(read.getAsBoolean() || history != ledger.history(), violation);
          } catch (StoreException e) {
            // The content is unknown, or the member has stopped.
          }
        };
    new Thread(check, "first read").start();
  }

  private void requireNew(SimulatedMember member, Revision reported, Revision known) {
    require(
        reported.isAfter(known),
        member + " reports revision " + reported + " as new, although it opened after " + known);
  }

  private void require(boolean holds, String violation) {
    if (!holds) {
      simulation.fail(violation);
    }
  }
}
