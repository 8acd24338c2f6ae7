package io.replistore.bench.growth;

import static io.replistore.bench.growth.Deployment.LONG;
import static io.replistore.bench.growth.Deployment.TIMEOUT;
import static io.replistore.bench.growth.Keys.VALUE;
import static io.replistore.bench.growth.Row.expect;
import static io.replistore.bench.growth.Row.one;
import static io.replistore.bench.growth.Site.await;

import io.replistore.api.admin.Admin;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.HeldPermits;
import io.replistore.api.coordination.ItemQueue;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of the recipes that coordinate instances, and of their listings. */
final class RecipeRows {
  private static final String OLDEST =
      "the oldest contender comes first, and the stored keys are not ordered by age";

  private RecipeRows() {}

  /** One lock has as many waiters as the size, and one semaphore and read lock as many holders. */
  static void locks(Site s) {
    Session session = s.closing(s.store.coordination().openSession());
    Admin admin = s.store.coordination().admin();
    FencedLock lock = session.lock("busy");
    Deque<CompletableFuture<HeldLock>> line = new ArrayDeque<>();
    FencedSemaphore pool = session.semaphore("pool", s.size + 1);
    FencedSemaphore single = session.semaphore("single", 1);
    FencedLock read = session.readWriteLock("shared").readLock();
    Site.inParallel(
        s.size,
        _ -> {
          pool.acquire(TIMEOUT);
          read.lock(TIMEOUT);
        });
    for (int i = 0; i < s.size; i++) {
      line.add(lock.lockAsync(LONG));
      var _ = single.acquireAsync(LONG);
    }
    s.row(
        "hand over",
        () -> {
          line.add(lock.lockAsync(LONG));
          line.remove().get().close();
          return one(line.element().get().isHeld());
        });
    s.row("try a busy lock", () -> one(lock.tryLock().isEmpty()));
    s.row("try a busy semaphore", () -> one(single.tryAcquire().isEmpty()));
    s.row(
        "read lock beside readers",
        () -> {
          try (HeldLock held = read.lock(TIMEOUT)) {
            return one(held.isHeld());
          }
        });
    s.growing(
        "permit beside holders",
        "the free permits are a sum over the holders, whose keys expire one by one",
        () -> {
          try (HeldPermits held = pool.acquire(TIMEOUT)) {
            return one(held.isHeld());
          }
        });
    s.growing(
        "Admin.lock",
        OLDEST,
        () -> one(admin.lock(LockKind.SEMAPHORE, "pool").orElseThrow().holderCount() == s.size));
  }

  static void elections(Site s) throws InterruptedException {
    Election election = s.closing(s.store.coordination().openSession()).election("chief");
    BlockingQueue<Leadership> elected = new LinkedBlockingQueue<>();
    CandidateListener listener =
        new CandidateListener() {
          @Override
          public void onElected(Leadership leadership) {
            elected.add(leadership);
          }

          @Override
          public void onRevoked(LossReason reason) {}
        };
    Site.inParallel(s.size, i -> election.join("c" + i, listener));
    Semaphore leaders = new Semaphore(0);
    s.closing(election.observe(leader -> leaders.release(leader.isPresent() ? 1 : 0)));
    await(leaders, 1);
    s.growing("leader", OLDEST, () -> one(election.leader().isPresent()));
    s.row(
        "resign",
        () -> {
          elected.take().resign();
          election.join("next", listener);
          return await(leaders, 1);
        });
  }

  /** Each queue has a backlog of the size. */
  static void queues(Site s) {
    Session session = s.closing(s.store.coordination().openSession());
    Admin admin = s.store.coordination().admin();
    SharedQueue fifo = session.queue("fifo");
    SharedQueue bounded = session.queue("fifo", o -> o.sizeMax(s.size + 10));
    SharedPriorityQueue priority = session.priorityQueue("priority");
    SharedDelayQueue delay = session.delayQueue("delay");
    Site.inParallel(
        s.size / 25,
        _ -> {
          for (IntFunction<QueueAddition> kind :
              List.<IntFunction<QueueAddition>>of(
                  _ -> fifo.addition(VALUE),
                  i -> priority.addition(VALUE, i),
                  _ -> delay.addition(VALUE, LONG))) {
            Stream<QueueAddition> items = IntStream.range(0, 25).mapToObj(kind);
            Keys.write(s.store, items.flatMap(item -> item.operations().stream()).distinct());
          }
        });
    s.row("size", () -> one(fifo.size() == s.size));
    s.row("Admin.queues", () -> expect(1, admin.queues(QueueKind.PRIORITY).items().size()));
    s.row("Admin.problems", () -> one(admin.problems().size() < 10));
    s.row(
        "new consumer",
        () -> {
          try (QueueConsumer consumer = fifo.consumer()) {
            return one(consumer.peek().isPresent());
          }
        });
    s.row(
        "new consumer of delayed items",
        () -> {
          try (QueueConsumer consumer = delay.consumer()) {
            return one(consumer.poll().isEmpty());
          }
        });
    s.row("add and take", addAndTake(s, fifo, () -> fifo.add(VALUE)));
    s.row("add and take, nearly full", addAndTake(s, bounded, () -> bounded.add(VALUE)));
    s.row(
        "add and take, by priority",
        addAndTake(s, priority, () -> priority.add(VALUE, s.next() % 25)));
    s.row(
        "add and take, beside delayed items",
        addAndTake(s, delay, () -> delay.add(VALUE, Duration.ZERO)));
  }

  private static Row.Call addAndTake(Site s, ItemQueue queue, Runnable add) {
    QueueConsumer consumer = s.closing(queue.consumer());
    return () -> {
      add.run();
      Claim claim = consumer.take(TIMEOUT).orElseThrow();
      claim.complete();
      return one(claim.utf8().equals(VALUE));
    };
  }

  /** There are as many locks, queues, counters, dead letters and service instances as the size. */
  static void names(Site s) {
    Coordination shared = s.store.coordination();
    Session session = s.closing(shared.openSession());
    ServiceRegistry registry = shared.registry("services");
    SharedQueue dead = session.queue("failing").deadLetters();
    s.openMany(i -> {
      session.lock("n" + i).lock(TIMEOUT);
      session.queue("n" + i).add(VALUE);
      shared.counter("n" + i).incrementAndGet();
      dead.add(VALUE);
      return registry.register(ServiceInstance.of("web", "host:80").id("i" + i), o -> o.ttl(LONG))
          ::close;
    });
    Admin admin = shared.admin();
    s.row(
        "lock",
        () -> {
          try (HeldLock held = session.lock("free").lock(TIMEOUT)) {
            return one(held.isHeld());
          }
        });
    s.row("counter", () -> one(shared.counter("n0").incrementAndGet().value() > 1));
    s.row("sequence", () -> one(shared.sequence("ids").reserve(10).size() == 10));
    s.row("discover", () -> expect(s.size, registry.discover("web").size()));
    s.row("services", () -> expect(1, registry.services().size()));
    s.row(
        "Admin.locks",
        () -> expect(20, admin.locks(LockKind.LOCK, o -> o.after("n1").limit(20)).items().size()));
    s.row(
        "Admin.queues",
        () ->
            expect(20, admin.queues(QueueKind.FIFO, o -> o.after("n1").limit(20)).items().size()));
    s.row(
        "Admin.deadLetters",
        () ->
            expect(
                20, admin.deadLetters(QueueKind.FIFO, "failing", o -> o.limit(20)).items().size()));
  }

  static void partitions(Site s) throws InterruptedException {
    PartitionGroup group = s.store.coordination().partitions("shards", s.size);
    Semaphore assigned = new Semaphore(0);
    PartitionListener listener =
        new PartitionListener() {
          @Override
          public void onAssigned(HeldPartition held) {
            assigned.release();
          }

          @Override
          public CompletionStage<?> onRevoked(HeldPartition held) {
            return CompletableFuture.completedFuture(held);
          }

          @Override
          public void onLost(HeldPartition held, LossReason reason) {}
        };
    s.closing(group.join("first", listener));
    await(assigned, s.size);
    s.row("owners", () -> expect(s.size, group.owners().size()));
    s.row(
        "Admin.partitionGroups",
        () ->
            expect(
                s.size,
                s.store.coordination().admin().partitionGroups().items().getFirst().count()));
    s.row(
        "join and leave",
        () -> {
          try (var _ = group.join("second", listener)) {
            await(assigned, s.size / 2);
          }
          return await(assigned, s.size / 2);
        });
  }

  static void jobs(Site s) throws InterruptedException {
    Coordination shared = s.store.coordination();
    Semaphore runs = new Semaphore(0);
    Function<String, ScheduledJob> once =
        name -> shared.schedule(name, Schedule.every(LONG), _ -> runs.release());
    s.openMany(i -> once.apply("n" + i)::close);
    await(runs, s.size);
    s.row("Admin.jobs", () -> expect(20, shared.admin().jobs(o -> o.limit(20)).items().size()));
    s.row(
        "schedule and run",
        () -> {
          try (var _ = once.apply("new" + s.next())) {
            return await(runs, 1);
          }
        });
  }
}
