package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.core.internal.recipes.LossyFixture;
import io.replistore.core.internal.recipes.OtherProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Several clients add, take, complete, release and die, and one write in three loses its outcome.
 * Every item is completed once, none is lost, and each take returns the first available item.
 */
class ItemQueueModelTest {
  private static final Duration TTL = SessionOptions.DEFAULT.ttl();
  private static final int CLIENTS = 4;
  private static final int STEPS = 400;

  /** Small enough that clients often have to reread the queue. */
  private static final int KNOWN_ITEMS_MAX = 3;

  private final LossyFixture fixture = new LossyFixture();
  private final List<Client> clients = new ArrayList<>();

  /** The unclaimed items. */
  private final TreeSet<Item> open =
      new TreeSet<>(Comparator.comparingInt(Item::priority).thenComparing(this::place));

  /** The revisions that created the items, where known. */
  private final Map<Item, Revision> places = new HashMap<>();

  /** Items in an unknown state: the outcome of their add or release was lost. */
  private final Set<Item> perhaps = new HashSet<>();

  private final Set<Item> done = new HashSet<>();
  private int added;
  private int died;

  /** An item: its priority, and the number of items added before it. */
  private record Item(int priority, int number) {
    static Item of(Claim claim) {
      String[] parts = claim.utf8().split(" ");
      return new Item(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
    }
  }

  private Revision place(Item item) {
    return Objects.requireNonNull(places.get(item));
  }

  /** A process with a consumer. */
  private final class Client {
    final OtherProcess process;
    final SharedPriorityQueue queue;
    final QueueConsumer consumer;
    final List<Claim> claims = new ArrayList<>();

    Client(Random random) {
      process = new OtherProcess(fixture.store, fixture.randomly(random), fixture.clock);
      queue =
          new StoreQueue.ByPriority(
              new QueueStorage(
                  process.sessions(),
                  ItemOrder.PRIORITY,
                  "q",
                  QueueOptions.DEFAULT,
                  ItemOrder.PRIORITY.keys("q"),
                  KNOWN_ITEMS_MAX,
                  null));
      consumer = queue.consumer();
    }
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void manyClients_outcomesLostAtRandom_everyItemIsCompletedOnce(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(new Client(random));
    }
    for (int step = 0; step < STEPS; step++) {
      act(clients.get(random.nextInt(CLIENTS)), random);
    }
    clients.forEach(this::releaseAll);
    fixture.clock.advance(TTL); // retries releases whose response was lost
    drain(clients.get(0));

    assertThat(done.size()).isBetween(added - perhaps.size(), added);
    assertThat(clients.get(0).queue.size()).isZero();
    assertThat(died).isPositive();
  }

  private void act(Client client, Random random) {
    switch (random.nextInt(10)) {
      case 0, 1, 2 -> add(client, random.nextInt(3));
      case 3, 4, 5 -> take(client);
      case 6, 7 -> complete(client, random);
      case 8 -> release(client, random);
      default -> {
        if (random.nextInt(5) == 0) {
          die(client, random);
        }
      }
    }
  }

  private void add(Client client, int priority) {
    Item item = new Item(priority, added++);
    try {
      places.put(item, client.queue.add(priority + " " + item.number(), priority));
      open.add(item);
    } catch (IndeterminateException e) {
      perhaps.add(item);
    }
  }

  private void take(Client client) {
    Optional<Claim> claim = client.consumer.poll();
    if (claim.isEmpty()) {
      assertThat(open).isEmpty();
      return;
    }
    Item item = Item.of(claim.get());
    Revision known = places.putIfAbsent(item, claim.get().added());
    assertThat(claim.get().added()).isEqualTo(known == null ? claim.get().added() : known);
    boolean isExpected = open.remove(item) | perhaps.remove(item);
    assertThat(isExpected).as("%s was available", item).isTrue();
    assertThat(open.headSet(item)).as("items before %s", item).isEmpty();
    client.claims.add(claim.get());
  }

  private static Claim any(Client client, Random random) {
    return client.claims.remove(random.nextInt(client.claims.size()));
  }

  private void complete(Client client, Random random) {
    if (!client.claims.isEmpty()) {
      Claim claim = any(client, random);
      claim.complete();
      assertThat(done.add(Item.of(claim))).isTrue();
    }
  }

  private void release(Client client, Random random) {
    if (!client.claims.isEmpty()) {
      Claim claim = any(client, random);
      claim.release();
      perhaps.add(Item.of(claim));
    }
  }

  private void releaseAll(Client client) {
    client.claims.forEach(claim -> {
      claim.release();
      perhaps.add(Item.of(claim));
    });
    client.claims.clear();
  }

  /** Its claims end with its session, and a new client replaces it. */
  private void die(Client client, Random random) {
    client.process.pause();
    fixture.clock.advance(TTL);
    for (Claim claim : client.claims) {
      assertThat(claim.isHeld()).isFalse();
      assertThat(completes(claim)).isFalse();
      open.add(Item.of(claim));
    }
    clients.set(clients.indexOf(client), new Client(random));
    died++;
  }

  private static boolean completes(Claim claim) {
    try {
      claim.complete();
      return true;
    } catch (HoldLostException e) {
      return false;
    }
  }

  private void drain(Client client) {
    for (Optional<Claim> next = client.consumer.poll();
        next.isPresent();
        next = client.consumer.poll()) {
      Item item = Item.of(next.get());
      places.putIfAbsent(item, next.get().added());
      assertThat(open.remove(item) | perhaps.remove(item)).isTrue();
      next.get().complete();
      assertThat(done.add(item)).isTrue();
    }
    assertThat(open).isEmpty();
  }
}
