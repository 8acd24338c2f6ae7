package io.replistore.client;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.CompactedException;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.common.threads.ElasticPool;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Watch listeners that end or block, on a client and on the member that serves it. */
@NeedsSockets
class WatchListenersTest {
  private static final Revision COMPACTED = Revision.of(2);

  private final ReplicatedStore member = InMemoryStore.create();
  private final Server server = Server.gateway(member, o -> o);
  private final ReplicatedStore client = server.client();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @BeforeEach
  void compact() {
    client.kv().put("/key", "old");
    client.kv().compact(client.kv().put("/key", "new").revision());
  }

  @AfterEach
  void close() {
    released.complete(null);
    client.close();
    server.close();
  }

  @Test
  void plainListener_raisesAnAlarmOnTheClient_andNotOnTheMember() {
    CompletableFuture<WatchSignal> last = new CompletableFuture<>();
    Watcher watcher = client.watch().key("/key", o -> o.from(COMPACTED), last::complete);

    assertThat(last)
        .succeedsWithin(Duration.ofMinutes(1))
        .isInstanceOf(WatchSignal.Compacted.class);
    eventually(() -> client.status().alarms().contains(Alarm.RECIPE_BLOCKED));
    assertThat(client.cluster().localHealth().ready()).isTrue();
    assertThat(member.status().alarms()).isEmpty();
    watcher.close();
    assertThat(client.status().alarms()).isEmpty();
  }

  @Test
  void source_catchesUp_reportsACompaction_andEndsWithTheClient() {
    Duration minute = Duration.ofMinutes(1);
    KeyRange key = KeyRange.single("/key");
    var late = client.watch().pull(key, o -> o.from(COMPACTED));
    var source = client.watch().pull(key);

    for (int i = 0; i < 10; i++) {
      Revision written = client.kv().put("/key", "").revision();
      assertThat(source.next(minute).orElseThrow().events())
          .extracting(Event::revision)
          .containsExactly(written);
    }
    assertThat(late.next(minute)).containsInstanceOf(WatchSignal.Compacted.class);
    assertThat(client.status().alarms()).isEmpty();
    client.close();
    assertThat(source.next(minute)).contains(new WatchSignal.Closed(null));
  }

  @Test
  void watchThatExplainsAFailedRead_raisesNoAlarm() {
    assertThatThrownBy(() -> client.kv().get("/key", o -> o.atRevision(COMPACTED)))
        .isInstanceOf(CompactedException.class);

    assertThat(client.status().alarms()).isEmpty();
  }

  @Test
  void listenersBlockAllTheirThreadsOnBothSides_configurationFollows() {
    ConfigView<Boolean> frozen = client.coordination().config("/c/", v -> v.flag("frozen", false));
    assertThat(frozen.ready()).succeedsWithin(Duration.ofMinutes(1));
    int threads = 2 + ElasticPool.BLOCKED_MAX;
    for (ReplicatedStore store : List.of(client, member)) {
      AtomicInteger blocked = new AtomicInteger();
      for (int i = 0; i < threads; i++) {
        store
            .watch()
            .key(
                "/key",
                o -> o.from(COMPACTED.next()),
                signal -> {
                  blocked.incrementAndGet();
                  released.join();
                });
      }
      eventually(() -> blocked.get() == threads);
    }

    member.kv().put("/c/frozen", "true");

    eventually(frozen::value);
  }
}
