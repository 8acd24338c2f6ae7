package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Leader;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceView;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.BackupFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recipes and views on a member whose repair lowers its revision, or that is still repairing. */
class RepairedRecipesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final RepairableStore member = new RepairableStore();
  private final ReplicatedStore store = member.store;
  private final Coordination recipes = store.coordination();
  private final List<String> news = new ArrayList<>();

  @AfterEach
  void close() {
    member.close();
  }

  private static Topic<String> topic(ReplicatedStore store) {
    return store.coordination().topic("news", Codec.utf8());
  }

  private void subscribe(TopicStart start) {
    topic(store)
        .subscribe(
            start,
            new TopicListener<>() {
              @Override
              public void onMessages(TopicBatch<String> batch) {
                batch.messages().forEach(message -> news.add(message.value()));
              }

              @Override
              public void onGap(TopicGap gap) {
                news.add("gap");
              }
            });
  }

  private KeyValue entryAt(Revision revision) {
    return store.kv().range(KeyRange.all()).keyValues().stream()
        .filter(entry -> entry.modRevision().equals(revision))
        .findFirst()
        .orElseThrow();
  }

  private ConfigView<Integer> config() {
    return recipes.config("/c/", values -> values.integer("n", 0));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void topic_lastMessageHasALowerRevisionNow_deliversEachMessageOnce(int laterRevisions) {
    subscribe(TopicStart.now());
    member.diverge(10);
    KeyValue seen = entryAt(topic(store).publish("seen"));
    member.inCluster(cluster -> {
      cluster.kv().put(seen.key(), seen.value());
      topic(cluster).publish("during");
      for (int i = 0; i < laterRevisions; i++) {
        cluster.kv().put("other", "x");
      }
    });

    member.repair();
    topic(store).publish("after");

    assertThat(news).containsExactly("seen", "during", "after");
  }

  @Test
  void topic_noMessageToResumeFrom_reportsAGapAndContinues() {
    member.diverge(10);
    subscribe(TopicStart.now());
    member.inCluster(cluster -> topic(cluster).publish("missed"));

    member.repair();
    topic(store).publish("after");

    assertThat(news).containsExactly("gap", "after");
  }

  @Test
  void topic_isEmpty_continuesWithoutAGap() {
    member.diverge(10);
    subscribe(TopicStart.now());

    member.repair();
    topic(store).publish("after");

    assertThat(news).containsExactly("after");
  }

  @Test
  void topic_subscribedDuringTheRepair_startsAtItsEnd() {
    member.inCluster(cluster -> topic(cluster).publish("old"));
    member.beginRepair();
    subscribe(TopicStart.now());

    member.endRepair();
    member.runRetries();
    topic(store).publish("after");

    assertThat(news).containsExactly("gap", "after");
  }

  @Test
  void topic_subscribedAtARevisionDuringTheRepair_startsThere() {
    member.inCluster(cluster -> List.of("2", "3").forEach(topic(cluster)::publish));
    member.beginRepair();
    subscribe(TopicStart.from(Revision.of(3)));

    member.endRepair();

    assertThat(news).containsExactly("3");
  }

  @Test
  void view_awaitBeforeItHasListedAgain_waitsForTheNewData() {
    member.diverge(10);
    LiveView view = store.watch().view(KeyRange.all());
    member.beginRepair();
    member.endRepair();

    CompletableFuture<ViewSnapshot> reached = view.await(store.kv().put("k", "v").revision());
    member.runRetries();

    assertThat(reached.getNow(null).stream().map(KeyValue::valueUtf8)).containsExactly("v");
  }

  @Test
  void watch_compactRevision_isOneThatItCanResumeFrom() {
    member.diverge(10);
    List<WatchSignal> signals = new ArrayList<>();
    store.watch().key("k", signals::add);

    member.repair();

    assertThat(signals).containsExactly(new WatchSignal.Compacted(Revision.of(12), Revision.of(2)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void config_repairedAtTheSameOrALowerRevision_follows(int extraRevisions) {
    member.diverge(extraRevisions);
    store.kv().put("/c/n", "666");
    member.inCluster(cluster -> cluster.kv().put("/c/n", "1"));
    ConfigView<Integer> config = config();

    member.repair();
    assertThat(config.current().value()).isEqualTo(1);

    store.kv().put("/c/n", "2");
    assertThat(config.current().value()).isEqualTo(2);
  }

  @Test
  void config_repairedContentIsInvalid_fallsBackToTheClustersLastValidOne() {
    member.diverge(10);
    store.kv().put("/c/n", "666");
    member.inCluster(cluster -> List.of("1", "typo").forEach(n -> cluster.kv().put("/c/n", n)));
    ConfigView<Integer> config = config();

    member.repair();

    assertThat(config.rejected()).isPresent();
    assertThat(config.current().value()).isEqualTo(1);
    assertThat(
            store
                .kv()
                .range(KeyRange.prefix("/coordination-history/config/%2Fc%2F/valid/"))
                .count())
        .isOne();
  }

  @Test
  void registry_otherContentAtTheSameRevision_isDecodedAgain() {
    Registration registration = recipes.registry("r").register(ServiceInstance.of("api", "a:1"));
    KeyValue entry = entryAt(store.status().revision());
    registration.close();
    member.diverge(1);
    member.inCluster(cluster -> cluster.kv().put(entry.key(), entry.value()));
    ServiceView view = recipes.registry("r").follow("api");
    assertThat(view.instances()).isEmpty();

    member.repair();

    assertThat(view.instances()).containsExactly(registration.instance());
  }

  @Test
  void election_olderCandidateAppears_isReported() {
    store.kv().put("/coordination/election/e/first", "first");
    store.kv().put("/coordination/election/e/second", "second");
    member.diverge(10);
    store.kv().delete("/coordination/election/e/first");
    List<String> leaders = new ArrayList<>();
    recipes.election("e").observe(leader -> leaders.add(leader.orElseThrow().value().utf8()));

    member.repair();

    assertThat(leaders).containsExactly("second", "first");
  }

  @Test
  void lock_isNotInTheRepairedData_isLostAndCanBeAcquiredAgain() {
    Session session = recipes.openSession(o -> o.ttl(TIMEOUT));
    member.diverge(10);
    HeldLock lock = session.lock("job").lock(TIMEOUT);
    List<Object> losses = new ArrayList<>();
    lock.onLost(losses::add);

    member.repair();

    assertThat(losses).hasSize(1);
    assertThat(recipes.lock("job").lock(TIMEOUT).isHeld()).isTrue();
  }

  @Test
  void queue_claimIsNotInTheRepairedData_isLostAndTheItemIsDeliveredAgain() {
    Session session = recipes.openSession(o -> o.ttl(TIMEOUT));
    SharedQueue queue = session.queue("jobs");
    queue.add("job");
    member.diverge(10);
    QueueConsumer consumer = queue.consumer();
    Claim claim = consumer.poll().orElseThrow();
    List<Object> losses = new ArrayList<>();
    claim.onLost(losses::add);

    member.repair();

    assertThat(consumer.poll()).isPresent();
    assertThat(losses).hasSize(1);
  }

  @Test
  void counter_continuesFromTheRepairedValue() {
    SharedCounter counter = recipes.counter("hits");
    counter.addAndGet(1);
    member.diverge(10);
    counter.addAndGet(100);

    member.repair();

    assertThat(counter.addAndGet(1).value()).isEqualTo(2);
  }

  @Test
  void startup_duringTheRepair_succeedsAndCatchesUp(@TempDir Path folder) {
    member.inCluster(cluster -> cluster.kv().put("/c/n", "1"));
    member.beginRepair();

    ScheduledBackups backups =
        store.maintenance().scheduleBackups(new BackupFolder(folder), o -> o);
    LiveView view = store.watch().view(KeyRange.all());
    ConfigView<Integer> config = config();
    List<WatchSignal> signals = new ArrayList<>();
    store.watch().prefix("/c/", signals::add);
    List<Optional<Leader>> leaders = new ArrayList<>();
    recipes.election("e").observe(leaders::add);
    assertThat(config.ready()).isNotDone();
    assertThatThrownBy(config::value).isInstanceOf(UnavailableException.class);
    assertThatThrownBy(view::snapshot).isInstanceOf(UnavailableException.class);
    assertThat(signals).isEmpty();

    member.endRepair();
    member.runRetries();

    assertThat(view.snapshot().size()).isOne();
    assertThat(config.current().value()).isEqualTo(1);
    assertThat(signals).singleElement().isInstanceOf(WatchSignal.Compacted.class);
    assertThat(leaders).containsExactly(Optional.empty());
    assertThat(store.monitoring().scheduledBackups()).containsExactly(backups.status());
  }

  @Test
  void startup_closedDuringTheRepair_isRejected() {
    member.beginRepair();
    store.close();

    assertThatThrownBy(() -> store.watch().view(KeyRange.all()))
        .isInstanceOf(StoreClosedException.class);
  }
}
