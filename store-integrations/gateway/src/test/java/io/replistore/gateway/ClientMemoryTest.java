package io.replistore.gateway;

import static io.replistore.gateway.Served.bytes;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutResponse;
import io.replistore.gateway.shaded.etcd.LeaseGrpc;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveResponse;
import io.replistore.gateway.shaded.etcd.LockGrpc;
import io.replistore.gateway.shaded.etcd.LockPb.LockRequest;
import io.replistore.gateway.shaded.etcd.LockPb.LockResponse;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCancelRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client leaks or leaves incomplete takes a bounded share of the memory. */
@NeedsSockets
class ClientMemoryTest {
  private static final int MEGABYTE = 1_000_000;
  private static final String REJECTED = "etcdserver: too many requests";
  private static final GatewayLimits LIMITS =
      GatewayLimits.DEFAULT
          .withWatchBytesMax(256 << 10)
          .withPendingBytesMax(1)
          .withRequestTimeout(Duration.ofMinutes(1));

  private static Served open(GatewayLimits limits) {
    return Served.open(options -> options.limits(limits));
  }

  private static WatchRequest watch(String key) {
    return WatchRequest.newBuilder()
        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes(key)))
        .build();
  }

  private static void assertOthersAreServed(Served served) throws Exception {
    ManagedChannel other = Served.channel(served.gateway());
    try {
      Received<WatchRequest, WatchResponse> modest = GreedyClientTest.watch(other);
      modest.await(WatchResponse::getCreated);
      Login.anonymous(other).put("k");
      modest.await(response -> response.getEventsCount() == 1);
      assertThat(served.post("/v3/kv/range", "{\"key\":\"aw==\"}").statusCode()).isEqualTo(200);
    } finally {
      other.shutdownNow();
    }
  }

  private static void awaitLargestRequestsAreServed(Served served) {
    String value = "v".repeat(1_500_000);
    String json = "{\"key\":\"aw==\",\"value\":\"" + "A".repeat(2_000_000) + "\"}";
    await()
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              served.put("k", value);
              assertThat(served.post("/v3/kv/put", json).statusCode()).isEqualTo(200);
            });
  }

  @ParameterizedTest
  @CsvSource({"1, 84", "10000, 2"})
  void leakedWatches_areRejectedByTheirSize_untilOneIsCancelled(int keyBytes, int accepted)
      throws Exception {
    try (Served served = open(LIMITS)) {
      Received<WatchRequest, WatchResponse> seen = new Received<>(1000);
      StreamObserver<WatchRequest> requests = WatchGrpc.newStub(served.channel()).watch(seen);
      WatchRequest leak = watch("w".repeat(keyBytes));
      for (int i = 0; i < 100; i++) {
        requests.onNext(leak);
      }
      await().until(() -> seen.responses().size() == 100);

      assertThat(seen.responses().stream().filter(response -> !response.getCanceled()).count())
          .isBetween(accepted - 3L, (long) accepted)
          .isPositive();
      assertThat(seen.responses().get(99).getCancelReason())
          .contains("ResourceExhausted", REJECTED, "watchBytesMax=262144", "cancel unused");
      assertOthersAreServed(served);
      served.put("same", "connection");

      requests.onNext(
          WatchRequest.newBuilder().setCancelRequest(WatchCancelRequest.newBuilder()).build());
      requests.onNext(leak);
      await().until(() -> seen.responses().size() == 102);
      assertThat(seen.responses().get(101).getCanceled()).isFalse();
    }
  }

  @Test
  void leakedStreams_areRejected_untilTheyAreClosed() throws Exception {
    try (Served served = open(LIMITS)) {
      List<Received<LeaseKeepAliveRequest, LeaseKeepAliveResponse>> leaked = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        leaked.add(new Received<>(1));
        LeaseGrpc.newStub(served.channel()).leaseKeepAlive(leaked.get(i));
      }

      await().until(() -> leaked.stream().filter(one -> one.end().isDone()).count() == 8);
      assertOthersAreServed(served);
      leaked.forEach(Received::cancel);
      await().until(() -> canWatch(served));
    }
  }

  private static boolean canWatch(Served served) {
    Received<WatchRequest, WatchResponse> client = GreedyClientTest.watch(served.channel());
    await().until(() -> client.end().isDone() || !client.responses().isEmpty());
    return !client.responses().isEmpty() && !client.responses().get(0).getCanceled();
  }

  /** Once by their memory, and once by their number. */
  @ParameterizedTest
  @CsvSource({"20000, 19", "10, 35"})
  void lockWaiters_areRejected_andDoNotDisplaceOtherCalls(int callsMax, int rejected)
      throws Exception {
    try (Served served = open(LIMITS.withCallsMax(callsMax))) {
      served.put("lock/holder", "");
      LockRequest lock = LockRequest.newBuilder().setName(bytes("lock")).build();
      List<Future<LockResponse>> waiters = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        waiters.add(LockGrpc.newFutureStub(served.channel()).lock(lock));
      }

      await().until(() -> waiters.stream().filter(Future::isDone).count() == rejected);
      assertThat(waiters.stream().filter(Future::isDone))
          .allSatisfy(waiter -> assertThatThrownBy(waiter::get).hasMessageContaining(REJECTED));
      assertOthersAreServed(served);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"KV/Put", "Watch/Watch"})
  void incompleteGrpcMessages_areRejected_untilTheyAreCancelled(String method) throws Exception {
    try (Served served = open(LIMITS);
        RawGrpc slow = new RawGrpc(served)) {
      List<Integer> streams = new ArrayList<>();
      for (int i = 0; i < 9; i++) {
        streams.add(slow.begin(method, MEGABYTE));
      }
      assertThat(slow.nextStatus()).startsWith("8 " + REJECTED).contains("pendingBytesMax");
      assertOthersAreServed(served);

      for (int id : streams) {
        slow.cancel(id);
      }
      awaitLargestRequestsAreServed(served);
    }
  }

  @Test
  void burstOfLargePuts_eachIsWrittenOrRejectedClearly() throws Exception {
    try (Served served = open(LIMITS)) {
      ByteString value = ByteString.copyFrom(new byte[MEGABYTE]);
      List<Future<PutResponse>> puts = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        PutRequest put = PutRequest.newBuilder().setKey(bytes("p" + i)).setValue(value).build();
        puts.add(KVGrpc.newFutureStub(served.channel()).put(put));
      }

      for (int i = 0; i < puts.size(); i++) {
        Throwable failure = catchThrowable(puts.get(i)::get);
        assertThat(served.store().kv().get("p" + i).exists()).isEqualTo(failure == null);
        if (failure != null) {
          assertThat(failure).hasMessageContaining("RESOURCE_EXHAUSTED: " + REJECTED);
        }
      }
      awaitLargestRequestsAreServed(served);
    }
  }

  private static Socket send(Served served, String text) throws IOException {
    Socket client = new Socket("127.0.0.1", served.url("").getPort());
    client.getOutputStream().write(text.getBytes(US_ASCII));
    return client;
  }

  private static String upload(int length) {
    return "POST /v3/kv/put HTTP/1.1\r\nConnection: close\r\nContent-Length: "
        + length
        + "\r\n\r\n";
  }

  private static String response(Socket client) throws IOException {
    return new String(client.getInputStream().readAllBytes(), US_ASCII);
  }

  @Test
  void incompleteJsonBodies_areRejected_untilTheirClientsAreGone() throws Exception {
    try (Served served = open(LIMITS)) {
      List<Socket> slow = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        slow.add(send(served, upload(MEGABYTE)));
      }
      List<Socket> rejected = new ArrayList<>();
      await()
          .until(
              () -> {
                rejected.clear();
                for (Socket client : slow) {
                  if (client.getInputStream().available() > 0) {
                    rejected.add(client);
                  }
                }
                return rejected.size() == 8;
              });

      assertThat(response(rejected.get(0))).startsWith("HTTP/1.1 429").contains("pendingBytesMax");
      assertOthersAreServed(served);
      for (Socket client : slow) {
        client.close();
      }
      awaitLargestRequestsAreServed(served);
    }
  }

  @Test
  void requestsThatNeverComplete_timeOut() throws Exception {
    try (Served served = open(LIMITS.withRequestTimeout(Duration.ofMillis(10)));
        RawGrpc grpc = new RawGrpc(served);
        Socket body = send(served, upload(MEGABYTE));
        Socket head = send(served, "POST /v3/kv/put HTTP/1.1\r\nCookie: ")) {
      grpc.begin("KV/Put", MEGABYTE);
      grpc.begin("KV/Put", 0);
      grpc.begin("Watch/Watch", MEGABYTE);

      for (int i = 0; i < 3; i++) {
        assertThat(grpc.nextStatus()).startsWith("4 the request did not arrive completely");
      }
      assertThat(response(body)).contains("did not arrive completely");
      assertThat(response(head)).isEmpty();
    }
  }

  @Test
  void uploadOfACallThatHasEnded_timesOut_withoutClosingTheConnection() throws Exception {
    try (Served served = open(LIMITS.withRequestTimeout(Duration.ofMillis(10)));
        RawGrpc grpc = new RawGrpc(served)) {
      grpc.begin("KV/Put", 100 * MEGABYTE);
      assertThat(grpc.nextStatus()).isEqualTo("8 etcdserver: request is too large");
      grpc.begin("KV/Unknown", MEGABYTE);
      assertThat(grpc.nextStatus()).contains("Method not found");

      for (int i = 0; i < 2; i++) {
        grpc.begin("KV/Put", MEGABYTE);
        assertThat(grpc.nextStatus()).contains("did not arrive completely");
      }
    }
  }

  @Test
  void clientThatSendsWithoutReading_getsEveryResponseLater() {
    try (Served served = open(LIMITS)) {
      Received<WatchRequest, WatchResponse> seen = new Received<>(0);
      StreamObserver<WatchRequest> requests = WatchGrpc.newStub(served.channel()).watch(seen);
      for (int i = 0; i < 10_000; i++) {
        requests.onNext(watch("w"));
      }
      served.put("other", "call");

      seen.read(10_000);
      await().until(() -> seen.responses().size() == 10_000);
    }
  }
}
