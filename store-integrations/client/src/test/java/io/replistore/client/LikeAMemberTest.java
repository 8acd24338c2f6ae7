package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.topic.Topic;
import io.replistore.core.FaultyProxy;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.time.ManualTicker;
import io.replistore.gateway.GatewayLimits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the gateway's extensions give a client. The client's own limits are the defaults. */
@NeedsSockets
class LikeAMemberTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final StoreLimits LIMITS =
      StoreLimits.builder()
          .quotaBytes(200_000)
          .valueBytesMax(20_000)
          .responseBytesMax(100_000)
          .leaseTtlMax(Duration.ofHours(1))
          .build();

  private final Closer closer = new Closer();
  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore member = InMemoryStore.create(o -> o.limits(LIMITS).ticker(ticker));
  private final Server server =
      Server.gateway(member, o -> o.limits(GatewayLimits.DEFAULT.withRequestBytesMax(50_000)));
  private final ReplicatedStore client = server.client();

  @AfterEach
  void close() {
    closer.run();
    client.close();
    server.close();
  }

  private void fill() {
    for (int size : List.of(10_000, 0)) {
      assertThatThrownBy(() ->
              IntStream.range(0, 100)
                  .forEach(i -> member.kv().put(size + "/" + i, "v".repeat(size))))
          .isInstanceOf(NoSpaceException.class);
    }
  }

  @Test
  void fullStore_anItemIsReleasedDeadLetteredRedrivenAndCompleted() {
    var queue =
        client.namespace("/app/").coordination().queue("q", o -> o.deliveriesMax(2).sizeMax(10));
    queue.add("v".repeat(10_000));
    fill();

    try (QueueConsumer consumer = queue.consumer();
        QueueConsumer operator = queue.deadLetters().consumer()) {
      consumer.take(LONG).orElseThrow().release();
      consumer.take(LONG).orElseThrow().release(Duration.ZERO, "e".repeat(500));
      Claim dead = operator.take(LONG).orElseThrow();
      assertThat(dead.deadLetter()).isPresent();
      dead.redrive();
      consumer.take(LONG).orElseThrow().complete();
    }

    assertThat(queue.size()).isZero();
    assertThatThrownBy(() -> queue.add("v".repeat(20_000))).isInstanceOf(NoSpaceException.class);
  }

  @Test
  void backlog_leavesSpaceForOtherWriters_S12_12() {
    var queue = client.namespace("/app/").coordination().queue("q");

    assertThatThrownBy(() -> IntStream.range(0, 100).forEach(i -> queue.add("v".repeat(5_000))))
        .isInstanceOf(QueueFullException.class);
    assertThat(member.status().liveBytes()).isBetween(150_000L, 160_000L);

    member.namespace("/app/").coordination().queue("q").consumer().poll().orElseThrow().complete();
    queue.add("next");
  }

  @Test
  void addition_inAnOutage_neitherFailsNorWaitsForTheRequestTimeout() {
    var queue = client.coordination().queue("q");
    queue.add("v".repeat(5_000)); // outdates the reading of the quota
    server.close();

    assertThat(CompletableFuture.supplyAsync(() -> queue.addition("next")))
        .succeedsWithin(Duration.ofSeconds(3));
  }

  @Test
  void fullStore_partitionsAreTakenOver() {
    Participation leaving =
        client.coordination().partitions("g", 2).join("a", new UsersTest.Idle());
    Participation staying =
        client.coordination().partitions("g", 2).join("b", new UsersTest.Idle());
    await().until(() -> leaving.partitions().size() == 1 && staying.partitions().size() == 1);
    fill();

    leaving.close();

    await().until(() -> staying.partitions().size() == 2);
  }

  @Test
  void fullStore_aJobRecordsItsFailure() {
    CompletableFuture<Void> running = new CompletableFuture<>();
    CompletableFuture<Void> failure = new CompletableFuture<>();
    JobHandler handler =
        run -> {
          running.complete(null);
          failure.get();
        };
    Admin admin = member.namespace("/app/").coordination().admin();
    try (ScheduledJob job =
        client
            .namespace("/app/")
            .coordination()
            .schedule("j", Schedule.every(Duration.ofDays(1)), handler)) {
      running.join();
      fill();

      failure.completeExceptionally(new IllegalStateException("cannot settle"));

      await().until(() -> admin.jobs().items().stream().anyMatch(j -> !j.failures().isEmpty()));
    }
  }

  @Test
  void fullStore_theReserveTakesNoOrdinaryData() {
    String queue = "/coordination/queue/q/";
    member.kv().put(queue + "value/small", "v");
    fill();
    Op item = Op.put(queue + "item/new", "");
    Op value = Op.put(queue + "value/new", "payload");

    for (TxnRequest request :
        List.of(
            TxnRequest.when().then(Op.put("k", "v")),
            TxnRequest.when().orElse(Op.nested(TxnRequest.when().orElse(Op.put("k", "v")))),
            TxnRequest.when().then(Op.put("/coordination/topic/t/m/1", "v")),
            TxnRequest.when().then(Op.put("/coordination/topic/t/trimmed", "v".repeat(100))),
            TxnRequest.when().then(Op.put("/coordination/partitions/g/owners/00001", "v")),
            TxnRequest.when().orElse(Op.put("/coordination/job/j/00000", "v")),
            TxnRequest.when(Compare.notExists(queue + "item/new")).then(item),
            TxnRequest.when().then(item, value),
            TxnRequest.when().then(Op.delete(queue + "value/none"), item, value),
            TxnRequest.when().then(Op.delete(queue + "value/small"), item, value))) {
      assertThatThrownBy(
              RecipeStores.of(client).withReserve().async().txn(request)::join, "%s", request)
          .hasCauseInstanceOf(NoSpaceException.class);
    }
  }

  @Test
  void rejections_haveTheLimitsOfTheServer() {
    fill();
    for (Consumer<ReplicatedStore> request :
        List.<Consumer<ReplicatedStore>>of(
            store -> store.kv().put("k", "v"),
            store -> store.kv().put("k", "v".repeat(30_000)),
            store -> store.kv().put("k", "v", o -> o.ttl(Duration.ofHours(2))),
            store -> store.leases().grant(Duration.ofHours(2)),
            store -> store.kv().delete(KeyRange.all(), o -> o.withPrevious()))) {
      Throwable expected = catchThrowable(() -> request.accept(member));

      assertThatThrownBy(() -> request.accept(client))
          .hasSameClassAs(expected)
          // The gateway's reply has the limit, but not the key.
          .hasMessage(expected.getMessage().replace("the value of key \"k\"", "the request"));
    }
    assertThatThrownBy(() -> client.kv().put("k", "v".repeat(60_000)))
        .isInstanceOfSatisfying(
            LimitExceededException.class, e -> assertThat(e.maximum()).isEqualTo(50_000));
  }

  @Test
  void topic_aNewClientRemovesOnlyTheExpiredMessages_alsoInAFullStore() {
    Function<ReplicatedStore, Topic<String>> topic =
        store -> store.coordination().topic("t", Codec.utf8(), o -> o.keepFor(LONG));
    for (String message : List.of("expired", "recent")) {
      topic.apply(client).publish(message);
      ticker.advance(Duration.ofSeconds(40));
    }
    fill();

    try (ReplicatedStore job = server.client()) {
      assertThatThrownBy(() -> topic.apply(job).publish("new"))
          .isInstanceOf(NoSpaceException.class);
    }

    assertThat(member.kv().range(KeyRange.prefix("/coordination/topic/t/m/")).keyValues())
        .extracting(KeyValue::valueUtf8)
        .containsExactly("recent");
  }

  @Test
  void touch_restartsTheTtl_whichIsNeverShortened() {
    client.kv().put("k", "v", o -> o.ttl(Duration.ofMillis(10_900)));
    for (ReplicatedStore store : List.of(member, client, member)) {
      ticker.advance(Duration.ofMillis(10_800));
      store.kv().touch("k", o -> o);
    }

    ticker.advance(Duration.ofMillis(11_100));
    assertThat(member.kv().get("k").exists()).isFalse();
  }

  @Test
  void ttl_aServerWithoutTheExtensionTakesOver_theKeyGetsALease() {
    Server etcd = Server.Kind.ETCD.start();
    closer.add(etcd::close);
    FaultyProxy proxy = new FaultyProxy(server.port());
    closer.add(proxy::close);
    ReplicatedStore moved = Server.ready(RemoteStoreConfig.builder().endpoints(proxy.url()));
    closer.add(moved::close);
    moved.kv().put("k", "v", o -> o.ttl(LONG));
    proxy.redirect(etcd.port());
    await().ignoreExceptions().until(() -> !moved.kv().get("k").exists());

    moved
        .txn()
        .then(Op.nested(TxnRequest.when().then(Op.put("k", "v", o -> o.ttl(LONG)))))
        .commit();

    assertThat(
            moved.leases().timeToLive(moved.kv().get("k").find().orElseThrow().lease()).granted())
        .isEqualTo(LONG);
  }

  @Test
  void usage_ofAFullStore_isThatOfTheMember() {
    fill();
    assertThat(client.coordination().admin().usage(Bytes.empty()))
        .isEqualTo(member.coordination().admin().usage(Bytes.empty()));
    assertThat(client.namespace("10000/").coordination().admin().usage(Bytes.empty()).parts())
        .isNotEmpty()
        .isEqualTo(member.namespace("10000/").coordination().admin().usage(Bytes.empty()).parts());
  }

  @Test
  void ages_beginWithTheMember_evenIfTheyTakeSeveralPages() {
    for (int second = 0; second < 8_000; second++) {
      if (second == 7_990) {
        member.coordination().queue("q").add("v");
      }
      member.kv().compact(member.kv().put("k", "").revision());
      ticker.advance(Duration.ofSeconds(1));
    }
    assertThat(
            client.coordination().admin().queues(QueueKind.FIFO, o -> o).items().get(0).oldestAge())
        .isGreaterThanOrEqualTo(Duration.ofSeconds(10));
  }

  @Test
  void readOnlyTxn_waitsForNotOlderThan_S5_17() {
    Revision next = Revision.of(member.kv().put("k", "old").revision().value() + 1);
    TxnRequest read =
        TxnRequest.when().then(Op.range(KeyRange.single("k"), o -> o.notOlderThan(next)));
    Duration brief = Duration.ofMillis(200);

    assertThatThrownBy(() -> client.async().txn(read, o -> o.timeout(brief)).join())
        .hasCauseInstanceOf(DeadlineExceededException.class);
    var waiting = client.async().txn(read, o -> o.serializable().timeout(LONG));
    member.kv().put("k", "new");

    assertThat(waiting.join().range(0).first().valueUtf8()).isEqualTo("new");
  }
}
