package io.replistore.client;

import static java.lang.Thread.State.TERMINATED;
import static java.lang.Thread.State.TIMED_WAITING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.FaultyProxy;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.common.util.Closer;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One client and one server. */
class RemoteStoreTest {
  private final Closer closer = new Closer();

  @AfterEach
  void close() {
    closer.run();
  }

  private <T extends AutoCloseable> T closing(T resource) {
    closer.add(() -> {
      try {
        resource.close();
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    });
    return resource;
  }

  private ReplicatedStore client(Server.Kind kind) {
    return closing(closing(kind.start()).client());
  }

  @Test
  void openedInAnOutage_readsThrowUntilTheyHaveLoaded_S9_11() {
    Server server = closing(Server.Kind.GATEWAY.start());
    closing(server.client()).kv().put("/flags/dry-run", "true");
    FaultyProxy proxy = closing(new FaultyProxy(LoopbackPorts.free()));
    ReplicatedStore client =
        closing(
            RemoteStore.open(
                RemoteStoreConfig.builder()
                    .endpoints(proxy.url())
                    .requestTimeout(Duration.ofMillis(500))
                    .build()));
    LiveView view = client.watch().view(KeyRange.prefix("/flags/"));
    ConfigView<Boolean> dryRun =
        client.coordination().config("/flags/", values -> values.flag("dry-run", false));

    assertThatThrownBy(view::snapshot).isInstanceOf(UnavailableException.class);
    assertThatThrownBy(dryRun::value).isInstanceOf(UnavailableException.class);

    proxy.redirect(server.port());
    assertThat(dryRun.ready()).succeedsWithin(Duration.ofMinutes(1));
    assertThat(dryRun.value()).isTrue();
    assertThat(view.ready().join()).hasSize(1);
  }

  @Test
  void cluster_canBeReadButNotChanged() {
    ReplicatedStore client = client(Server.Kind.GATEWAY);

    assertThat(client.status().role()).isEqualTo(Role.CLIENT);
    assertThat(client.cluster().leader()).contains(MemberId.of("local"));
    assertThat(client.cluster().members())
        .extracting(Member::id)
        .containsExactly(MemberId.of("local"));
    assertThat(client.cluster().health().isHealthy()).isTrue();
    assertThat(
            MemberExtensions.of(client.async())
                .when(new WriteCondition(List.of(), List.of(), List.of())))
        .isEmpty();
    assertThatThrownBy(() -> client.cluster().membership().remove(MemberId.of("local")))
        .isInstanceOf(NotPermittedException.class);
    assertThat(client.cluster().rollbackWindow()).isEmpty();
    assertThatThrownBy(client.cluster()::finalizeUpgrade).isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> client.maintenance().hash(Revision.ZERO))
        .isInstanceOf(NotPermittedException.class);
  }

  @Test
  void listenersAndDependentStages_mayBlock() {
    ReplicatedStore client = client(Server.Kind.GATEWAY);
    CompletableFuture<String> inListener = new CompletableFuture<>();
    var _ = client.watch().key("k", signal -> inListener.complete(client.kv().get("k").utf8()));

    CompletableFuture<String> inStage =
        client
            .async(Runnable::run)
            .kv()
            .put("k", "v")
            .thenApply(put -> client.kv().get("k").utf8());

    assertThat(inListener.join()).isEqualTo("v");
    assertThat(inStage.join()).isEqualTo("v");
  }

  @Test
  void close_releasesLocks_endsWatchers_andRejectsRequests() {
    Server server = closing(Server.Kind.GATEWAY.start());
    ReplicatedStore client = closing(Server.ready(server.config().name("closing")));
    var _ = client.coordination().lock("l").lock(Duration.ofMinutes(1));
    Received received = new Received();
    var _ = client.watch().key("k", received);

    client.close();

    assertThat(received.awaitEnd()).isEqualTo(new WatchSignal.Closed(null));
    assertThatThrownBy(() -> client.kv().put("k", "v")).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> client.watch().key("k", received))
        .isInstanceOf(StoreClosedException.class);
    assertThat(closing(server.client()).kv().range(KeyRange.all()).count()).isZero();
    await()
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("replistore-closing-")));
  }

  @Test
  void noServer_writeIsNotApplied_andTheReasonIsNamed() {
    String url = "127.0.0.1:" + LoopbackPorts.free();
    ReplicatedStore client =
        closing(RemoteStore.open(RemoteStoreConfig.builder().endpoints(url).build()));
    await().until(() -> client.cluster().localHealth().reason().contains(url));

    assertThatThrownBy(() -> client.kv().put("k", "v", o -> o.timeout(Duration.ofMillis(10))))
        .isInstanceOf(NoLeaderException.class)
        .hasRootCauseInstanceOf(ConnectException.class);
    assertThat(client.cluster().localHealth().state()).isEqualTo("UNREACHABLE");
  }

  @NeedsSockets
  @ParameterizedTest
  @EnumSource
  void emptyRange_isNotTheWholeStore(Server.Kind kind) {
    ReplicatedStore client = client(kind);
    client.kv().put("k", "v");

    assertThat(client.kv().delete(KeyRange.none()).deleted()).isZero();
    assertThat(client.kv().range(KeyRange.none()).count()).isZero();
    assertThat(client.kv().range(KeyRange.all(), o -> o.maxModRevision(Revision.ZERO)).keyValues())
        .isEmpty();
    assertThat(client.kv().range(KeyRange.all()).count()).isOne();
  }

  @NeedsSockets
  @ParameterizedTest
  @EnumSource
  void responsesAreLost_noWriteIsAppliedTwice(Server.Kind kind) {
    FaultyProxy proxy = closing(new FaultyProxy(closing(kind.start()).port()));
    ReplicatedStore client =
        closing(
            Server.ready(
                RemoteStoreConfig.builder()
                    .endpoints(proxy.url())
                    .requestTimeout(Duration.ofMinutes(1))));
    AtomicInteger responses = new AtomicInteger();
    proxy.loseResponses(() -> responses.incrementAndGet() % 20 == 0);
    int unknown = 0;

    for (int i = 0; i < 200; i++) {
      try {
        client.kv().put("/k/" + i, "v");
      } catch (IndeterminateException e) {
        unknown++;
      }
    }

    assertThat(unknown > 0).isEqualTo(kind == Server.Kind.ETCD);
    assertThat(client.kv().range(KeyRange.prefix("/k/")).keyValues())
        .hasSizeGreaterThan(200 - Math.max(1, unknown))
        .allMatch(entry -> entry.version() == 1);
  }

  @NeedsSockets
  @ParameterizedTest
  @EnumSource
  void anotherClusterAtTheAddress_endsSessionsAndWatchers_andViewsListAgain(Server.Kind kind) {
    FaultyProxy proxy = closing(new FaultyProxy(closing(kind.start()).port()));
    ReplicatedStore client =
        closing(Server.ready(RemoteStoreConfig.builder().endpoints(proxy.url())));
    HeldLock lock = client.coordination().lock("l").lock(Duration.ofMinutes(1));
    Received received = new Received();
    var _ = client.watch().prefix("/k/", received);
    LiveView view = client.watch().view(KeyRange.prefix("/k/"));
    client.kv().put("/k/old", "1");
    view.await(client.kv().put("/k/old", "2").revision()).join();
    Server other = closing(kind.start());
    ReplicatedStore rebuilt = closing(other.client());
    // Not even a higher revision hides a gateway's new history.
    IntStream.range(0, kind == Server.Kind.GATEWAY ? 20 : 1)
        .forEach(i -> rebuilt.kv().put("/k/new", "v"));

    proxy.redirect(other.port());

    assertThat(received.awaitEnd()).isInstanceOf(WatchSignal.Compacted.class);
    await().until(() -> !lock.isHeld());
    await()
        .untilAsserted(() ->
            assertThat(view.snapshot()).extracting(KeyValue::keyUtf8).containsExactly("/k/new"));
  }

  @NeedsSockets
  @ParameterizedTest
  @EnumSource
  void requestProgress_besideWatchersInTheFuture_isDelivered(Server.Kind kind) {
    ReplicatedStore client = client(kind);
    Received quiet = new Received();
    Received future = new Received();
    Watcher watcher = client.watch().key("quiet", quiet);
    Revision now = client.kv().put("k", "1").revision();
    var _ = client.watch().key("k", o -> o.from(now.next().next()), future);

    watcher.requestProgress();

    await().until(() -> quiet.hasProgress(now));
    client.kv().put("k", "2");
    future.awaitRevisions(List.of(client.kv().put("k", "3").revision().value()));
  }

  @NeedsSockets
  @ParameterizedTest
  @EnumSource
  void slowOrSuspendedListener_missesNothing(Server.Kind kind) {
    StoreLimits limits = StoreLimits.builder().watcherBacklogEventsMax(4).build();
    ReplicatedStore client = closing(Server.ready(closing(kind.start()).config().limits(limits)));
    CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    Received slow = new Received();
    Received suspended = new Received();
    var _ =
        client
            .watch()
            .key(
                "k",
                signal -> {
                  mayReturn.join();
                  slow.onSignal(signal);
                });
    Watcher watcher = client.watch().key("k", suspended);
    watcher.suspend();

    List<Long> written =
        IntStream.range(0, 100)
            .mapToObj(i -> client.kv().put("k", "v").revision().value())
            .toList();

    assertThat(suspended.revisions()).isEmpty();
    mayReturn.complete(null);
    watcher.resume();
    slow.awaitRevisions(written);
    suspended.awaitRevisions(written);
  }

  @NeedsSockets
  @ParameterizedTest
  @EnumSource
  void largeData_isPagedAndReassembled(Server.Kind kind) {
    StoreLimits limits = StoreLimits.builder().responseBytesMax(8 << 20).build();
    ReplicatedStore client = closing(Server.ready(closing(kind.start()).config().limits(limits)));
    for (int i = 10; i < 22; i++) {
      client.kv().put("/k/" + i, "v".repeat(1 << 20));
    }

    assertThatThrownBy(() -> client.kv().range(KeyRange.prefix("/k/")))
        .isInstanceOf(ResponseTooLargeException.class);
    assertThat(client.kv().stream(KeyRange.prefix("/k/")).count()).isEqualTo(12);
    CompletableFuture<WatchSignal> first = new CompletableFuture<>();
    var _ = client.watch().prefix("/k/", WatchOptions::withPrevious, first::complete);
    client.kv().delete(KeyRange.closedOpen("/k/10", "/k/16"));
    assertThat(first.join().events())
        .hasSize(6)
        .allMatch(event -> event.previous() == Event.Previous.PRESENT);
  }

  @NeedsSockets
  @ParameterizedTest
  @EnumSource
  void newWatcher_getsExactlyTheLaterPutsOfAnotherClient(Server.Kind kind) {
    Server server = closing(kind.start());
    ReplicatedStore client = closing(server.client());
    ReplicatedStore writer = closing(server.client());
    for (String key : List.of("a", "b", "c")) {
      Received received = new Received();
      writer.kv().put(key, "earlier");

      var _ = client.watch().key(key, received);

      received.awaitRevisions(List.of(writer.kv().put(key, "later").revision().value()));
    }
  }

  @NeedsSockets
  @Test
  void watchFromTheKnownRevision_serverIsSilent_doesNotBlockOrMissAWrite() {
    Server server = closing(Server.Kind.GATEWAY.start());
    FaultyProxy proxy = closing(new FaultyProxy(server.port()));
    ReplicatedStore client =
        closing(RemoteStore.open(RemoteStoreConfig.builder().endpoints(proxy.url()).build()));
    client.kv().put("k", "earlier");
    Received received = new Received();
    proxy.pause();

    Thread caller =
        new Thread(() ->
            client.watch().key("k", o -> o.from(client.status().revision().next()), received));
    caller.start();

    // A caller that waits for the server gives up after 2 s, and would then look the same.
    assertThat(await().until(caller::getState, Set.of(TIMED_WAITING, TERMINATED)::contains))
        .isEqualTo(TERMINATED);
    Revision later = closing(server.client()).kv().put("k", "later").revision();
    proxy.resume();
    received.awaitRevisions(List.of(later.value()));
  }

  @Test
  void smallResponseBytesMax_doesNotLimitBatchesOfEvents() {
    StoreLimits limits =
        StoreLimits.builder()
            .responseBytesMax(10_000)
            .requestBytesMax(10_000)
            .valueBytesMax(10_000)
            .keyBytesMax(100)
            .build();
    ReplicatedStore client =
        closing(Server.ready(closing(Server.Kind.GATEWAY.start()).config().limits(limits)));
    List<Long> written =
        IntStream.range(0, 30)
            .mapToObj(i -> client.kv().put("k", "v".repeat(9_000)).revision().value())
            .toList();
    Received received = new Received();

    var _ = client.watch().key("k", o -> o.from(Revision.of(1)), received);

    received.awaitRevisions(written);
  }

  @NeedsSockets
  @ParameterizedTest
  @EnumSource
  void storeIsFull_onlyAGatewayProvesThatTheWriteWasNotApplied(Server.Kind kind) {
    ReplicatedStore client =
        closing(
            closing(
                    kind.start(
                        StoreLimits.builder().quotaBytes(1 << 20).build(), Duration.ofMinutes(5)))
                .client());

    assertThatThrownBy(() ->
            IntStream.range(0, 100).forEach(i -> client.kv().put("/k/" + i, "v".repeat(200_000))))
        .isInstanceOf(
            kind == Server.Kind.GATEWAY ? NoSpaceException.class : IndeterminateException.class);
  }
}
