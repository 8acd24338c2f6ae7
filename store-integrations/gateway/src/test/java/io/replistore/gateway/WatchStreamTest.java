package io.replistore.gateway;

import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.mvcc.FailingStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCancelRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchProgressRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.CallOptions;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.stub.ClientCalls;
import io.replistore.gateway.shaded.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Many watches on one stream, and clients that do not read their responses. */
class WatchStreamTest {
  private static final int ALL = Integer.MAX_VALUE;

  private static WatchRequest watch(String key) {
    return watch(WatchCreateRequest.newBuilder().setKey(Served.bytes(key)));
  }

  private static WatchRequest watch(WatchCreateRequest.Builder request) {
    return WatchRequest.newBuilder().setCreateRequest(request).build();
  }

  private static List<Long> revisions(Received<WatchRequest, WatchResponse> client) {
    return client.responses().stream()
        .flatMap(response -> response.getEventsList().stream())
        .map(event -> event.getKv().getModRevision())
        .collect(toList());
  }

  @Test
  void slowReader_largeBacklog_getsAllEventsLater_andDoesNotBlockOthers() {
    try (Served served = Served.open()) {
      Received<WatchRequest, WatchResponse> slow = new Received<>(1);
      WatchGrpc.newStub(served.channel()).watch(slow).onNext(watch("k"));
      slow.await(WatchResponse::getCreated);

      Bytes large = Bytes.of(new byte[100_000]);
      Revision last = Revision.ZERO;
      for (int i = 0; i < 400; i++) {
        last = served.store().kv().put(Bytes.utf8("k"), large, o -> o).revision();
      }
      await().until(() -> served.store().monitoring().watchersBehind() == 1);
      assertThat(slow.responses()).hasSize(1);

      slow.read(ALL - 1);
      long end = last.value();
      await().until(() -> revisions(slow).contains(end));
      assertThat(revisions(slow))
          .containsExactlyElementsOf(LongStream.rangeClosed(2, end).boxed().toList());
      assertThat(slow.responses()).allMatch(response -> response.getSerializedSize() < 4 << 20);
    }
  }

  @Test
  void manyWatches_eachGetsItsOwnEvent() {
    int count = 2000;
    try (Served served = Served.open()) {
      Received<WatchRequest, WatchResponse> client = new Received<>(ALL);
      StreamObserver<WatchRequest> stream = WatchGrpc.newStub(served.channel()).watch(client);
      for (int i = 0; i < count; i++) {
        stream.onNext(watch("k" + i));
      }
      await().until(() -> client.responses().size() == count);
      List<Long> ids = client.responses().stream().map(WatchResponse::getWatchId).toList();
      assertThat(ids).containsExactlyElementsOf(LongStream.range(0, count).boxed().toList());

      for (int i = 0; i < count; i += 100) {
        served.store().kv().put("k" + i, "1");
      }
      await().until(() -> revisions(client).size() == count / 100);
      assertThat(client.responses().stream().skip(count))
          .allSatisfy(response ->
              assertThat(response.getEvents(0).getKv().getKey().toStringUtf8())
                  .isEqualTo("k" + response.getWatchId()));
    }
  }

  @Test
  void progressNotify_otherKeysChange_isSentRepeatedly_onlyIfRequested() {
    try (Served served = Served.open(options -> options.progressInterval(Duration.ofMillis(100)))) {
      Received<WatchRequest, WatchResponse> client = new Received<>(ALL);
      StreamObserver<WatchRequest> stream = WatchGrpc.newStub(served.channel()).watch(client);
      stream.onNext(watch("k"));
      stream.onNext(
          watch(WatchCreateRequest.newBuilder().setKey(Served.bytes("k")).setProgressNotify(true)));
      client.await(response -> response.getWatchId() == 1);

      for (int i = 0; i < 2; i++) {
        long revision = served.store().kv().put("other", "1").revision().value();
        client.await(response -> response.getHeader().getRevision() == revision);
      }
      assertThat(client.responses().stream().filter(response -> !response.getCreated()))
          .hasSizeGreaterThan(1)
          .allMatch(response -> response.getWatchId() == 1 && response.getEventsCount() == 0);
    }
  }

  /** Clients such as jetcd do not wait for the response that confirms a watch. */
  @Test
  void writeImmediatelyAfterTheCreateRequest_isSeen() {
    int count = 300;
    try (Served served = Served.open()) {
      served.put("first", "1"); // a channel that is not connected yet does not preserve the order
      Received<WatchRequest, WatchResponse> client = new Received<>(ALL);
      StreamObserver<WatchRequest> stream = WatchGrpc.newStub(served.channel()).watch(client);
      for (int i = 0; i < count; i++) {
        stream.onNext(watch("k" + i));
        served.put("k" + i, "1");
      }
      await().until(() -> client.responses().size() >= count);
      await().untilAsserted(() -> assertThat(revisions(client)).hasSize(count));
    }
  }

  @Test
  void cancel_nothingFollows_unknownIdGetsNoResponse_progressIsNotified() {
    try (Served served = Served.open()) {
      Received<WatchRequest, WatchResponse> client = new Received<>(ALL);
      StreamObserver<WatchRequest> stream = WatchGrpc.newStub(served.channel()).watch(client);
      stream.onNext(watch("a"));
      stream.onNext(watch("b"));
      await().until(() -> client.responses().size() == 2);
      for (long id : new long[] {7, 0}) {
        stream.onNext(
            WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                .build());
      }
      client.await(WatchResponse::getCanceled);
      served.put("a", "1");
      stream.onNext(
          WatchRequest.newBuilder()
              .setProgressRequest(WatchProgressRequest.getDefaultInstance())
              .build());
      client.await(response ->
          !response.getCreated() && response.getWatchId() == 1 && response.getEventsCount() == 0);

      assertThat(client.responses()).hasSize(4);
      assertThat(client.responses().get(3).getHeader().getRevision()).isEqualTo(2);
    }
  }

  @Test
  void largeRevision_isFragmentedOnlyIfRequested() {
    try (Served served = Served.open()) {
      Received<WatchRequest, WatchResponse> parts = new Received<>(ALL);
      Received<WatchRequest, WatchResponse> whole = new Received<>(ALL);
      WatchCreateRequest.Builder all =
          WatchCreateRequest.newBuilder()
              .setKey(Served.bytes("k"))
              .setRangeEnd(Served.bytes("l"))
              .setPrevKv(true);
      WatchGrpc.newStub(served.channel()).watch(whole).onNext(watch(all));
      WatchGrpc.newStub(served.channel()).watch(parts).onNext(watch(all.setFragment(true)));
      whole.await(WatchResponse::getCreated);
      parts.await(WatchResponse::getCreated);

      List<String> keys = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        keys.add("k" + i);
        served.store().kv().put(Bytes.utf8("k" + i), Bytes.of(new byte[300_000]), o -> o);
      }
      served.store().kv().delete(KeyRange.prefix("k"), o -> o);

      await().until(() -> revisions(whole).size() == 20 && revisions(parts).size() == 20);
      WatchResponse last = whole.responses().get(whole.responses().size() - 1);
      assertThat(last.getEventsList()).hasSize(10);
      List<WatchResponse> deletes =
          parts.responses().stream()
              .filter(response -> response.getHeader().getRevision() == 12)
              .toList();
      assertThat(deletes).hasSizeGreaterThan(1);
      assertThat(deletes.stream().filter(WatchResponse::getFragment)).hasSize(deletes.size() - 1);
    }
  }

  @Test
  void gatewayCloses_clientIsNotifiedToResumeElsewhere() {
    try (Served served = Served.open()) {
      Received<WatchRequest, WatchResponse> client = new Received<>(ALL);
      WatchGrpc.newStub(served.channel()).watch(client).onNext(watch("a"));
      client.await(WatchResponse::getCreated);

      served.gateway().close();
      assertThatThrownBy(() -> client.end().join())
          .hasMessageContaining("UNAVAILABLE: etcdserver: server stopped");
    }
  }

  @Test
  void gatewayCloses_writeThatIsStillArrivingIsServed() {
    try (Served served = Served.open()) {
      Received<WatchRequest, WatchResponse> watcher = new Received<>(ALL);
      Received<KvPb.PutRequest, KvPb.PutResponse> writer = new Received<>(ALL);
      // As a stream, the call starts before its request is sent.
      var method =
          KVGrpc.getPutMethod().toBuilder()
              .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
              .build();
      var put =
          ClientCalls.asyncBidiStreamingCall(
              served.channel().newCall(method, CallOptions.DEFAULT), writer);
      served.put("a", "0");
      WatchGrpc.newStub(served.channel()).watch(watcher).onNext(watch("a"));
      watcher.await(WatchResponse::getCreated);

      CompletableFuture<Void> closed = CompletableFuture.runAsync(served.gateway()::close);
      assertThatThrownBy(() -> watcher.end().join()).hasMessageContaining("server stopped");
      put.onNext(KvPb.PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build());
      put.onCompleted();

      writer.end().join();
      closed.join();
    }
  }

  @Test
  void diskFails_clientIsNotifiedToResumeElsewhere() {
    FailingStorage disk = new FailingStorage(new InMemoryStorage());
    ReplicatedStore store = LocalStore.open(disk, StoreLimits.DEFAULT, Optional.empty());
    try (Served served = Served.open(store, options -> options)) {
      Received<WatchRequest, WatchResponse> client = new Received<>(ALL);
      WatchGrpc.newStub(served.channel()).watch(client).onNext(watch("a"));
      client.await(WatchResponse::getCreated);

      disk.failAfter(0);
      assertThatThrownBy(() -> served.put("a", "1")).hasMessageContaining("server stopped");
      await().until(client.end()::isDone);
      assertThatThrownBy(() -> client.end().join())
          .hasMessageContaining("UNAVAILABLE: etcdserver: server stopped");
      assertThat(client.responses()).hasSize(1);
    }
  }

  @Test
  void clientDisconnects_itsWatchesEnd() {
    try (Served served = Served.open()) {
      long before = served.store().metrics().watchers();
      Received<WatchRequest, WatchResponse> client = new Received<>(ALL);
      WatchGrpc.newStub(served.channel()).watch(client).onNext(watch("a"));
      client.await(WatchResponse::getCreated);
      await().until(() -> served.store().metrics().watchers() == before + 1);

      client.cancel();
      await().until(() -> served.store().metrics().watchers() == before);
    }
  }
}
