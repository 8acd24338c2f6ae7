package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.testing.NullPointerTester;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedBarrier;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedLatch;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.Leases;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.registry.ServiceView;
import io.replistore.api.stm.Stm;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.watch.Watches;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Passes null for each parameter of the store's interfaces and of its basic value types. */
class NullArgumentsTest {
  private final Set<String> accepting = new TreeSet<>();

  /** Each call gets a new store, so that no call can block or close a later one. */
  private <T> void check(Class<T> type, Function<ReplicatedStore, T> factory) {
    for (Method method : type.getMethods()) {
      for (int index = 0; index < method.getParameterCount(); index++) {
        if (method.getDeclaringClass() != Object.class
            && !method.getName().equals("equals")
            && !method.getParameterTypes()[index].isPrimitive()) {
          check(type, factory, method, index);
        }
      }
    }
  }

  private <T> void check(
      Class<T> type, Function<ReplicatedStore, T> factory, Method method, int index) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      tester().testMethodParameter(factory.apply(store), method, index);
    } catch (AssertionError e) {
      accepting.add(
          type.getSimpleName()
              + "."
              + method.getName()
              + " "
              + method.getParameterTypes()[index].getSimpleName());
    }
  }

  private static NullPointerTester tester() {
    return new NullPointerTester()
        .setDefault(String.class, "a/")
        .setDefault(Object.class, "a")
        .setDefault(int.class, 1)
        .setDefault(long.class, 1L)
        .setDefault(Bytes.class, Bytes.utf8("a/"))
        .setDefault(KeyRange.class, KeyRange.prefix("a"))
        .setDefault(Revision.class, Revision.of(1))
        .setDefault(LeaseId.class, LeaseId.of(1))
        .setDefault(Duration.class, Duration.ofSeconds(1))
        .setDefault(Schedule.class, Schedule.every(Duration.ofHours(1)))
        .setDefault(ServiceInstance.class, new ServiceInstance("s", "a", "a", Map.of()))
        .setDefault(TopicStart.class, TopicStart.now())
        .setDefault(LocalTime.class, LocalTime.NOON)
        .setDefault(ZoneId.class, ZoneId.of("UTC"))
        .setDefault(FencingToken.class, new FencingToken(1))
        .setDefault(Codec.class, Codec.utf8())
        .setDefault(UnaryOperator.class, UnaryOperator.identity());
  }

  @Test
  void nullArgument_isRejectedAtOnce() {
    check(ReplicatedStore.class, store -> store);
    check(KeyValueStore.class, ReplicatedStore::kv);
    check(Txn.class, ReplicatedStore::txn);
    check(Watches.class, ReplicatedStore::watch);
    check(Leases.class, ReplicatedStore::leases);
    check(Cluster.class, ReplicatedStore::cluster);
    check(Monitoring.class, ReplicatedStore::monitoring);
    check(Coordination.class, ReplicatedStore::coordination);
    check(LiveView.class, store -> store.watch().view(KeyRange.prefix("a")));
    check(ViewSnapshot.class, store -> store.watch().view(KeyRange.prefix("a")).snapshot());
    check(Codec.class, store -> Codec.utf8());
    check(Bytes.class, store -> Bytes.utf8("a"));
    check(KeyRange.class, store -> KeyRange.prefix("a"));
    check(Schedule.class, store -> Schedule.every(Duration.ofHours(1)));
    checkRecipe(
        Admin.class,
        recipes -> {
          recipes.config("a/", values -> "");
          return recipes.admin();
        });
    checkRecipe(Session.class, Coordination::openSession);
    checkRecipe(Stm.class, Coordination::stm);
    checkRecipe(FencedLock.class, recipes -> recipes.lock("a"));
    checkRecipe(HeldLock.class, recipes -> recipes.lock("a").tryLock().orElseThrow());
    checkRecipe(FencedSemaphore.class, recipes -> recipes.semaphore("a", 1));
    checkRecipe(Election.class, recipes -> recipes.election("a"));
    checkRecipe(PartitionGroup.class, recipes -> recipes.partitions("a", 1));
    checkRecipe(SharedQueue.class, recipes -> recipes.queue("a"));
    checkRecipe(SharedPriorityQueue.class, recipes -> recipes.priorityQueue("a"));
    checkRecipe(SharedDelayQueue.class, recipes -> recipes.delayQueue("a"));
    checkRecipe(QueueConsumer.class, recipes -> recipes.queue("a").consumer());
    checkRecipe(SharedCounter.class, recipes -> recipes.counter("a"));
    checkRecipe(SharedLatch.class, recipes -> recipes.latch("a"));
    checkRecipe(SharedBarrier.class, recipes -> recipes.barrier("a"));
    checkRecipe(DoubleBarrier.class, recipes -> recipes.doubleBarrier("a", 1));
    checkRecipe(EphemeralKey.class, recipes -> recipes.ephemeralKey("a", "a"));
    checkRecipe(ServiceRegistry.class, recipes -> recipes.registry("a"));
    checkRecipe(ServiceView.class, recipes -> recipes.registry("a").follow("s"));
    checkRecipe(Topic.class, recipes -> recipes.topic("a", Codec.utf8()));
    checkRecipe(ConfigView.class, recipes -> recipes.config("a/", values -> ""));
    checkRecipe(KeySpace.class, NullArgumentsTest::keySpace);
    checkRecipe(KeySpaceView.class, recipes -> keySpace(recipes).view());

    assertThat(accepting).isEmpty();
  }

  private <T> void checkRecipe(Class<T> type, Function<Coordination, T> factory) {
    check(type, store -> factory.apply(store.coordination()));
  }

  private static KeySpace<String, String> keySpace(Coordination recipes) {
    return recipes.keySpace("a/", Codec.utf8(), Codec.utf8());
  }
}
