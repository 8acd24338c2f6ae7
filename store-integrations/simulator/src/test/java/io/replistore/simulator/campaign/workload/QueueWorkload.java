package io.replistore.simulator.campaign.workload;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.ItemQueue;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.simulator.Fault;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.check.DeliveryLedger;
import io.replistore.simulator.campaign.check.DeliveryLedger.Cost;
import io.replistore.simulator.campaign.check.DeliveryLedger.Delivery;
import io.replistore.simulator.campaign.check.Holders;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Each acknowledged item is either completed once or a dead letter, and has one consumer at a time.
 * Its delivery count increases with each claim, its charged deliveries stay within the limit, and
 * no delay is cut short. A rejected completion has no later effect, a worker never releases an item
 * that its handler has finished, and a redrive neither loses nor duplicates an item.
 */
final class QueueWorkload extends RecipeWorkload {
  private static final String NAME = "jobs";
  private static final int RETRIES_MAX = 5;

  /** The key of a released item: the charged deliveries, the end of its delay, and the forgiven. */
  private static final Pattern RELEASED = Pattern.compile("(\\d+) (-?\\d+)(?:\n\\+(\\d+))?");

  private enum Kind {
    FIFO,
    PRIORITY,
    DELAY
  }

  private final class Item {
    final String name = "item-" + items.size();
    final Holders consumers = newHolders(name, 1);
    final boolean isPoison = deliveriesMax != QueueOptions.UNLIMITED && oneIn(6);

    /** By the revision that added it, which a redrive changes. */
    final Map<Revision, Stay> stays = new HashMap<>();

    Outcome added = Outcome.UNKNOWN;
    long dueMillis;
    boolean wasDelivered;
    int completions;

    /**
     * Calls of {@link Claim#complete} with an unknown outcome. Workers report none. Transactions
     * leave a key.
     */
    int possibleCompletions;

    Stay stay(Claim claim) {
      return stays.computeIfAbsent(
          claim.added(), first -> new Stay(new DeliveryLedger(simulation, name, deliveriesMax)));
    }
  }

  /** The time of an item in the queue, from its addition or redrive. */
  private static final class Stay {
    final DeliveryLedger ledger;

    /** When the delay of a release ends, by the delivery that was released. */
    final Map<Long, Long> delayEnds = new HashMap<>();

    /** The deliveries that a handler has left to its worker, and whether it may be abandoned. */
    final Map<Long, BooleanSupplier> finished = new HashMap<>();

    Stay(DeliveryLedger ledger) {
      this.ledger = ledger;
    }
  }

  private final Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
  private final long sizeMax = oneIn(3) ? 4 : QueueOptions.UNLIMITED;
  private final long deliveriesMax = oneIn(3) ? QueueOptions.UNLIMITED : 1 + random.nextInt(3);
  private final boolean hasDelays = kind == Kind.DELAY || oneIn(2);
  private final boolean declaresOutages = simulation.seed() % 2 == 0;
  private final Map<String, Item> items = new LinkedHashMap<>();
  private boolean isDraining;

  QueueWorkload(Simulation simulation) {
    super(simulation);
    simulation.note("a " + kind + " queue");
  }

  @Override
  public Set<Fault> excludedFaults() {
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
  public boolean hasCriticalSteps() {
    return true;
  }

  @Override
  void start(ReplicatedStore store) {
    ItemQueue queue = queue(store.coordination());
    repeat(3_000, () -> produce(store, queue));
    Supplier<SessionRecipes> sessions = sessions(store);
    if (oneIn(2)) {
      repeat(500, () -> consume(store, queue(sessions.get())));
    } else {
      repeat(500, () -> runWorker(store, queue(sessions.get())));
    }
    if (deliveriesMax != QueueOptions.UNLIMITED) {
      repeat(6_000, () -> redrive(queue));
    }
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
    } while (!store.txn().when(addition.guard()).then(addition.operations()).commit().succeeded());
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
            item.stay(claim).ledger.onDelivery(claim).cost = Cost.CHARGED;
            if (process(store, claim, item)) {
              finish(store, claim, item);
            }
          }
        }
      } while (next.isPresent());
    }
  }

  private void runWorker(ReplicatedStore store, ItemQueue queue) {
    boolean timesOut = oneIn(2);
    AtomicBoolean isClosing = new AtomicBoolean();
    BooleanSupplier isStoreClosing = closingOf(store); // which drains the worker too
    BooleanSupplier mayAbandon = () -> timesOut || isClosing.get() || isStoreClosing.getAsBoolean();
    QueueWorker worker =
        queue.worker(
            claim -> handle(store, claim, mayAbandon),
            o ->
                (declaresOutages ? o.outage(e -> e instanceof TimeoutException) : o)
                    .concurrency(1 + random.nextInt(3))
                    .backoff(Duration.ofMillis(100), Duration.ofSeconds(2))
                    .itemTimeout(Duration.ofSeconds(timesOut ? 2 : 60))
                    .drainTimeout(Duration.ofSeconds(oneIn(3) ? 0 : 10)));
    try (worker) {
      try {
        rest(15_000);
      } finally {
        isClosing.set(true);
      }
    }
  }

  /** A worker can forgive only a claim whose handler it has abandoned, or that is left to it. */
  private void handle(ReplicatedStore store, Claim claim, BooleanSupplier mayAbandon) {
    Item item = items.get(claim.utf8());
    check(item != null, "an unknown item: " + claim.utf8());
    Delivery delivery = item.stay(claim).ledger.onDelivery(claim);
    try {
      handleItem(store, claim, item, mayAbandon);
    } finally {
      delivery.cost = mayAbandon.getAsBoolean() || claim.isHeld() ? Cost.EITHER : Cost.CHARGED;
    }
  }

  private void handleItem(
      ReplicatedStore store, Claim claim, Item item, BooleanSupplier mayAbandon) {
    defect.accept(store);
    boolean[] isLeftToWorker = {false};
    attempt(() -> {
      if (!process(store, claim, item)) {
        return;
      }
      isLeftToWorker[0] = !oneIn(3);
      if (!isLeftToWorker[0]) {
        finish(store, claim, item);
      }
    });
    if (isLeftToWorker[0]) {
      item.possibleCompletions++;
      if (claim.isHeld()) { // so nothing has released it before
        item.stay(claim).finished.put(claim.deliveries(), mayAbandon);
      }
    } else if (hasDelays) {
      throw new IllegalStateException("the handler fails, unless it has ended the claim");
    } else {
      claim.close(); // a backoff needs synchronized clocks
    }
  }

  private void redrive(ItemQueue queue) {
    try (QueueConsumer consumer = queue.deadLetters().consumer()) {
      Optional<Claim> next = isDraining ? Optional.empty() : consumer.poll();
      if (next.isPresent()) {
        try (Claim claim = next.get()) {
          checkDeadLetter(claim);
          if (!isDraining && attempt(claim::redrive) == Outcome.UNKNOWN) {
            claim.redrive();
          }
        }
      }
    }
  }

  /** An operator's redrive ignores the bound. */
  @Override
  public void operate(ReplicatedStore part) {
    Admin admin = part.coordination().admin();
    QueueKind queueKind = QueueKind.valueOf(kind.name());
    List<String> ids =
        admin.deadLetters(queueKind, NAME, o -> o).items().stream().map(DeadItem::id).toList();
    if (sizeMax == QueueOptions.UNLIMITED && !ids.isEmpty()) {
      simulation.note("operator: has redriven " + admin.redrive(queueKind, NAME, ids));
    }
  }

  private void checkDeadLetter(Claim claim) {
    claim
        .deadLetter()
        .ifPresent(letter ->
            check(
                letter.deliveries() >= deliveriesMax,
                claim.utf8() + " became a dead letter early: " + letter));
  }

  /** Returns whether the work has succeeded. */
  private boolean process(ReplicatedStore store, Claim claim, Item item) {
    item.wasDelivered = true;
    check(System.currentTimeMillis() >= item.dueMillis, item.name + " was delivered early");
    checkPreviousDelivery(store, claim, item);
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
        item.stay(claim).delayEnds.put(claim.deliveries(), System.currentTimeMillis() + delay);
        claim.release(Duration.ofMillis(delay));
      }
      return false; // The item returns to the queue, or becomes a dead letter.
    }
    return true;
  }

  private void finish(ReplicatedStore store, Claim claim, Item item) {
    if (oneIn(2) ? complete(claim, item) : completeInTransaction(store, claim, item)) {
      check(++item.completions == 1, item.name + " was completed twice");
    }
  }

  /** The end of a session cuts a delay short and undoes a completion, so the history decides. */
  private void checkPreviousDelivery(ReplicatedStore store, Claim claim, Item item) {
    long previous = claim.deliveries() - 1;
    Stay stay = item.stay(claim);
    long now = System.currentTimeMillis();
    if (now < stay.delayEnds.getOrDefault(previous, 0L)) {
      check(
          !wasReleased(store, claim, notBefore -> notBefore > now),
          item.name + " was delivered before the end of its delay");
    }
    check(
        stay.finished.getOrDefault(previous, () -> true).getAsBoolean()
            || !wasReleased(store, claim, notBefore -> true),
        item.name + " was released after its handler had returned");
  }

  /** Whether the previous delivery ended with a release whose delay {@code matches}. */
  private boolean wasReleased(ReplicatedStore store, Claim claim, LongPredicate matches) {
    Revision before = Revision.of(claim.token().value() - 1);
    try {
      return store.kv().stream(
              KeyRange.prefix("/coordination/"), o -> o.serializable().atRevision(before))
          .filter(key -> key.createRevision().equals(claim.added()))
          .map(key -> RELEASED.matcher(key.value().utf8()))
          .filter(state -> state.matches() && deliveriesIn(state) == claim.deliveries() - 1)
          .anyMatch(state -> matches.test(Long.parseLong(state.group(2))));
    } catch (CompactedException e) {
      simulation.note("cannot check the previous delivery of " + claim.utf8());
      return false;
    }
  }

  private static long deliveriesIn(Matcher state) {
    return Long.parseLong(state.group(1))
        + (state.group(3) == null ? 0 : Long.parseLong(state.group(3)));
  }

  private boolean complete(Claim claim, Item item) {
    item.possibleCompletions++;
    Outcome outcome = attempt(claim::complete);

    for (int left = oneIn(2) ? 0 : RETRIES_MAX; outcome == Outcome.UNKNOWN && left > 0; left--) {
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
        .then(claim.completion())
        .commit()
        .succeeded();
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    isDraining = true;
    ReplicatedStore store = storeOf(cluster.leader());
    ItemQueue queue = queue(store.coordination());
    List<Item> acknowledged =
        items.values().stream().filter(item -> item.added == Outcome.APPLIED).toList();
    eventually(
        "no redrive is under way",
        () ->
            store.kv().stream(KeyRange.prefix("/coordination/"))
                .noneMatch(key -> key.keyUtf8().contains("/undeliverable/claim/")));
    eventually("the queue is empty", () -> queue.size() == 0);
    stop();

    Map<String, Long> transactions = new HashMap<>();
    admitted(() -> store.kv().stream(KeyRange.prefix("/done/")).toList())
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

  /** A consumer that has just stopped may still hold a dead letter. */
  private List<String> drain(SharedQueue queue) {
    Map<Revision, String> names = new HashMap<>();
    try (QueueConsumer consumer = queue.consumer()) {
      eventually(
          "the dead letters are drained",
          () -> {
            for (Optional<Claim> next = consumer.poll(); next.isPresent(); next = consumer.poll()) {
              checkDeadLetter(next.get());
              names.put(next.get().added(), next.get().utf8());
              attempt(next.get()::complete);
              next.get().close();
            }
            return queue.size() == 0;
          });
    }
    return List.copyOf(names.values());
  }
}
