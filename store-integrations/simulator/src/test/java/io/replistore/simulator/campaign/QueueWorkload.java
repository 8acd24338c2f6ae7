package io.replistore.simulator.campaign;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.ItemQueue;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.command.Outcome;
import io.replistore.simulator.Fault;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Each acknowledged item is either completed once or a dead letter, and has one consumer at a time.
 * Its delivery count increases with each claim up to the limit, and no delay is cut short.
 */
final class QueueWorkload extends RecipeWorkload {
  private static final String NAME = "jobs";
  private static final int RETRIES_MAX = 5;

  private enum Kind {
    FIFO,
    PRIORITY,
    DELAY
  }

  private final class Item {
    final String name = "item-" + items.size();
    final Holders consumers = newHolders(name, 1);
    final boolean isPoison = deliveriesMax != QueueOptions.UNLIMITED && oneIn(6);

    /** The delivery counts that consumers saw, by fencing token. */
    final TreeMap<Long, Long> deliveries = new TreeMap<>();

    /** When the delay of a release ends, by the delivery that was released. */
    final Map<Long, Long> delayEnds = new HashMap<>();

    Outcome added = Outcome.UNKNOWN;
    long dueMillis;
    boolean wasDelivered;
    int completions;

    /** Calls of {@link Claim#complete} with an unknown outcome. Transactions leave a key. */
    int possibleCompletions;
  }

  private final Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
  private final long sizeMax = oneIn(3) ? 4 : QueueOptions.UNLIMITED;
  private final long deliveriesMax = oneIn(3) ? QueueOptions.UNLIMITED : 1 + random.nextInt(3);
  private final boolean hasDelays = kind == Kind.DELAY || oneIn(2);
  private final Map<String, Item> items = new LinkedHashMap<>();
  private boolean isDraining;

  QueueWorkload(Simulation simulation) {
    super(simulation);
    simulation.note("a " + kind + " queue");
  }

  @Override
  Set<Fault> excludedFaults() {
    // Due times need synchronized clocks.
    return hasDelays ? Set.of(Fault.CLOCK_SKEW) : Set.of();
  }

  private ItemQueue queue(SessionRecipes recipes) {
    UnaryOperator<QueueOptions> options = o -> o.sizeMax(sizeMax).deliveriesMax(deliveriesMax);
    return switch (kind) {
      case FIFO -> recipes.queue(NAME, options);
      case PRIORITY -> recipes.priorityQueue(NAME, options);
      case DELAY -> recipes.delayQueue(NAME, options);
    };
  }

  @Override
  boolean hasCriticalSteps() {
    return true;
  }

  @Override
  void start(ReplicatedStore store) {
    ItemQueue queue = queue(store.coordination());
    repeat(3_000, () -> produce(store, queue));
    Supplier<SessionRecipes> sessions = sessions(store);
    repeat(500, () -> consume(store, queue(sessions.get())));
  }

  private void produce(ReplicatedStore store, ItemQueue queue) {
    if (!isDraining) {
      Item item = new Item();
      items.put(item.name, item);
      item.added = attempt(() -> add(store, queue, item));
      if (sizeMax != QueueOptions.UNLIMITED) {
        check(queue.size() <= sizeMax, "the queue has more than " + sizeMax + " items");
      }
    }
  }

  private void add(ReplicatedStore store, ItemQueue queue, Item item) {
    switch (kind) {
      case FIFO -> {
        if (oneIn(2)) {
          addInTransaction(store, (SharedQueue) queue, item);
        } else {
          ((SharedQueue) queue).add(item.name);
        }
      }
      case PRIORITY -> ((SharedPriorityQueue) queue).add(item.name, random.nextInt(3));
      case DELAY -> {
        int delay = random.nextInt(2_000);
        item.dueMillis = System.currentTimeMillis() + delay;
        ((SharedDelayQueue) queue).add(item.name, Duration.ofMillis(delay));
      }
    }
  }

  private void addInTransaction(ReplicatedStore store, SharedQueue queue, Item item) {
    QueueAddition addition;
    do {
      addition = queue.addition(item.name);
    } while (!store
        .txn()
        .when(addition.guard().toArray(Compare[]::new))
        .then(addition.operations().toArray(Op[]::new))
        .commit()
        .succeeded());
  }

  private void consume(ReplicatedStore store, ItemQueue queue) {
    try (QueueConsumer consumer = queue.consumer()) {
      Optional<Claim> next;
      do {
        List<Item> completed = items.values().stream().filter(i -> i.completions > 0).toList();
        next = oneIn(6) ? consumer.poll() : consumer.take(Duration.ofSeconds(3));
        if (next.isPresent()) {
          try (Claim claim = next.get()) {
            Item item = Objects.requireNonNull(items.get(claim.utf8()), claim.utf8());
            check(!completed.contains(item), item.name + " was delivered after its completion");
            process(store, claim, item);
          }
        }
      } while (next.isPresent());
    }
  }

  private void process(ReplicatedStore store, Claim claim, Item item) {
    item.wasDelivered = true;
    check(System.currentTimeMillis() >= item.dueMillis, item.name + " was delivered early");
    checkDeliveries(claim, item);
    checkDelay(store, claim, item);
    Holders.Holder holder = item.consumers.add(claim, 1);
    holder.observe();
    if (!isDraining) {
      work();
    }
    holder.observe();
    criticalStep(store);
    if (item.isPoison || oneIn(6)) {
      if (hasDelays) {
        int delay = random.nextInt(3_000);
        item.delayEnds.put(claim.deliveries(), System.currentTimeMillis() + delay);
        claim.release(Duration.ofMillis(delay));
      }
      return; // The item returns to the queue, or becomes a dead letter.
    }

    if (oneIn(2) ? complete(claim, item) : completeInTransaction(store, claim, item)) {
      check(++item.completions == 1, item.name + " was completed twice");
    }
  }

  private void checkDeliveries(Claim claim, Item item) {
    item.deliveries.put(claim.token().value(), claim.deliveries());
    long previous = 0;
    for (long count : item.deliveries.values()) {
      check(
          count > previous && count <= deliveriesMax,
          item.name + " has the delivery counts " + item.deliveries.values());
      previous = count;
    }
  }

  /** A delay is lost if the session ends first, so an early delivery is checked in the history. */
  private void checkDelay(ReplicatedStore store, Claim claim, Item item) {
    if (System.currentTimeMillis() >= item.delayEnds.getOrDefault(claim.deliveries() - 1, 0L)) {
      return;
    }
    Revision before = Revision.of(claim.token().value() - 1);
    try {
      boolean wasDelayed =
          store.kv().stream(
                  KeyRange.prefix("/coordination/"), o -> o.serializable().atRevision(before))
              .filter(key -> key.createRevision().equals(claim.added()))
              .anyMatch(key -> key.value().utf8().startsWith((claim.deliveries() - 1) + " "));
      check(!wasDelayed, item.name + " was delivered before the end of its delay");
    } catch (CompactedException e) {
      simulation.note("cannot check the delay of " + item.name);
    }
  }

  private boolean complete(Claim claim, Item item) {
    item.possibleCompletions++;
    Outcome outcome = attempt(claim::complete);
    for (int left = RETRIES_MAX; outcome == Outcome.UNKNOWN && left > 0; left--) {
      pause(2_000);
      outcome = attempt(() -> completeAgain(claim));
    }
    if (outcome != Outcome.UNKNOWN) {
      item.possibleCompletions--;
    }
    return outcome == Outcome.APPLIED;
  }

  private static void completeAgain(Claim claim) {
    try {
      claim.complete();
    } catch (StoreClosedException e) {
      throw new IndeterminateException("the store was closed before the outcome was known", e);
    }
  }

  private static boolean completeInTransaction(ReplicatedStore store, Claim claim, Item item) {
    return store
        .txn()
        .when(claim.guard())
        .then(Op.put("/done/" + item.name, claim.token().toString()))
        .then(claim.completion().toArray(Op[]::new))
        .commit()
        .succeeded();
  }

  @Override
  void verify(SimulatedCluster cluster) {
    isDraining = true;
    ReplicatedStore store = storeOf(cluster.leader());
    ItemQueue queue = queue(store.coordination());
    List<Item> acknowledged =
        items.values().stream().filter(item -> item.added == Outcome.APPLIED).toList();
    eventually("the queue is empty", () -> queue.size() == 0);
    stop();

    Map<String, Long> transactions = new HashMap<>();
    store.kv().stream(KeyRange.prefix("/done/"))
        .forEach(done -> transactions.put(done.key().utf8(), done.version()));
    List<String> deadLetters = drain(queue.deadLetters());
    check(
        deliveriesMax != QueueOptions.UNLIMITED || deadLetters.isEmpty(),
        "dead letters without a limit: " + deadLetters);
    for (Item item : items.values()) {
      int dead = Collections.frequency(deadLetters, item.name);
      long committed = transactions.getOrDefault("/done/" + item.name, 0L);
      check(committed <= 1, item.name + " was completed by " + committed + " transactions");
      check(
          dead == 0 || dead + committed + item.completions == 1,
          item.name + " is a dead letter, and was also completed or moved twice");
      check(
          item.added != Outcome.REJECTED || !item.wasDelivered,
          item.name + " was delivered although adding it was rejected");
      check(
          !acknowledged.contains(item)
              || dead + committed + item.completions + item.possibleCompletions > 0,
          item.name + " is lost");
    }
  }

  private static List<String> drain(SharedQueue queue) {
    List<String> names = new ArrayList<>();
    try (QueueConsumer consumer = queue.consumer()) {
      for (Optional<Claim> next = consumer.poll(); next.isPresent(); next = consumer.poll()) {
        names.add(next.get().utf8());
        next.get().complete();
      }
    }
    return names;
  }
}
