package io.replistore.gateway.service.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.gateway.TestWatches;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.Permit;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.service.flow.ResponseQueueTest;
import io.replistore.gateway.service.flow.SendBudget;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.EtcdIds;
import io.replistore.gateway.translate.EtcdStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches whose events exceed the memory budget. */
class ClientWatchTest {
  /** The part of the store's context that a watch needs. */
  private static final GatewayContext HOME =
      new GatewayContext(
          new EtcdIds("cluster", MemberId.of("a")),
          () -> new Term(1),
          Runnable::run,
          Runnable::run,
          Duration.ofMinutes(1),
          null,
          null,
          null,
          null,
          null,
          null);

  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final SendBudget budget =
      new SendBudget(8L * SendBudget.STREAM_MAX, (8L * SendBudget.STREAM_MAX) / 2, Runnable::run);
  private final ResponseQueue<WatchResponse> others =
      new ResponseQueue<>(ResponseQueueTest.STUCK, budget);

  @AfterEach
  void close() {
    store.close();
  }

  private void watch(ResponseQueue<WatchResponse> responses, WatchCreateRequest.Builder request) {
    watch(store, responses, request);
  }

  private static void watch(
      ReplicatedStore store,
      ResponseQueue<WatchResponse> responses,
      WatchCreateRequest.Builder request) {
    new ClientWatch(HOME, responses, 7, () -> false, revision -> Permit.GRANTED, ended -> {})
        .open(
            store,
            request
                .setKey(ByteString.copyFromUtf8("k"))
                .setRangeEnd(ByteString.copyFromUtf8("l"))
                .build(),
            store.status().revision());
  }

  /** A client that reads every response. */
  private static ResponseQueue<WatchResponse> reader(SendBudget budget, List<WatchResponse> read) {
    return new ResponseQueue<>(
        new ResponseQueue.Sink<>() {
          @Override
          public boolean isReady() {
            return true;
          }

          @Override
          public void send(WatchResponse response) {
            read.add(response);
          }

          @Override
          public void end(Status status) {}
        },
        budget);
  }

  /** A watch of one revision that deletes more data than a store keeps on the heap. */
  private static WatchCreateRequest.Builder largeDelete(ReplicatedStore store) {
    for (int i = 0; i < 10; i++) {
      store.kv().put(Bytes.utf8("k" + i), Bytes.of(new byte[1 << 20]), o -> o);
    }
    Revision deleted = store.kv().delete(KeyRange.prefix("k"), o -> o).revision();
    return WatchCreateRequest.newBuilder().setStartRevision(deleted.value()).setPrevKv(true);
  }

  @Test
  void largeRevision_fragmentsRequested_isFragmented() {
    List<WatchResponse> read = new ArrayList<>();
    SendBudget enough =
        new SendBudget(
            32L * SendBudget.STREAM_MAX, (32L * SendBudget.STREAM_MAX) / 2, Runnable::run);
    watch(reader(enough, read), largeDelete(store).setFragment(true));
    assertThat(read).hasSize(10).allMatch(part -> part.getEventsCount() == 1);
    assertThat(read.stream().filter(WatchResponse::getFragment)).hasSize(9);
  }

  @Test
  void revisionBeyondTheBudget_endsOnlyItsWatch() {
    List<WatchResponse> read = new ArrayList<>();
    ResponseQueue<WatchResponse> responses = reader(budget, read);
    watch(responses, largeDelete(store));
    assertThat(read).singleElement().matches(WatchResponse::getCanceled);
    assertThat(read.get(0).getCancelReason()).contains("watch fewer keys");
    assertThat(responses.ending()).isSameAs(Status.CANCELLED);
    assertThat(store.metrics().watchers()).isZero();
  }

  @Test
  void storeClosesWhileEventsWaitForSpace_clientIsNotifiedToResumeElsewhere() {
    ResponseQueue<WatchResponse> responses = new ResponseQueue<>(ResponseQueueTest.STUCK, budget);
    watch(responses, WatchCreateRequest.newBuilder());
    ResponseQueueTest.send(others, 9 * SendBudget.STREAM_MAX);
    store.kv().put(Bytes.utf8("k"), Bytes.of(new byte[SendBudget.STREAM_MAX]), o -> o);
    assertThat(store.metrics().watchers()).isZero();

    store.close();
    others.close();
    assertThat(responses.ending()).isSameAs(EtcdStatus.STOPPED.status());
  }

  @Test
  void largeRevision_compactedBeforeThereIsSpace_clientIsNotified() {
    List<WatchResponse> read = new CopyOnWriteArrayList<>();
    ResponseQueueTest.send(others, 9 * SendBudget.STREAM_MAX);
    try (ReplicatedStore threaded = InMemoryStore.create()) {
      WatchCreateRequest.Builder deleted = largeDelete(threaded);
      Revision later = threaded.kv().put("other", "1").revision();
      AtomicBoolean isOpen = new AtomicBoolean();
      ReplicatedStore compacting =
          TestWatches.in(
              threaded,
              (range, options, listener) ->
                  threaded
                      .watch()
                      .watch(
                          range,
                          options,
                          signal -> {
                            if (signal instanceof WatchSignal.Events) {
                              await().untilTrue(isOpen);
                              threaded.kv().compact(later);
                            }
                            listener.onSignal(signal);
                          }));
      watch(compacting, reader(budget, read), deleted);
      isOpen.set(true);
      await().until(() -> !read.isEmpty());
      assertThat(read).singleElement().matches(WatchResponse::getCanceled);
      assertThat(read.get(0).getCompactRevision()).isEqualTo(later.value());
    }
  }
}
