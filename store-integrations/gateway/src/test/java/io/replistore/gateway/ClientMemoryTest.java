package io.replistore.gateway;

import static io.replistore.gateway.Served.bytes;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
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
import io.replistore.gateway.translate.EtcdStatus;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        .untilAsserted(() -> {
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

  /** Puts wait until their first bytes alone exceed the share. */
  @ParameterizedTest
  @CsvSource({"KV/Put, 420", "Watch/Watch, 9"})
  void incompleteGrpcMessages_areRejected_untilTheyAreCancelled(String method, int count)
      throws Exception {
    try (Served served = open(LIMITS);
        RawGrpc slow = new RawGrpc(served)) {
      List<Integer> streams = new ArrayList<>();
      for (int i = 0; i < count; i++) {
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
  void proxyThatStallsOnOneConnection_isNotKeptWaitingOnAnother() throws Exception {
    try (Served served = open(LIMITS);
        RawGrpc admitted = new RawGrpc(served);
        RawGrpc waiting = new RawGrpc(served)) {
      admitted.begin("KV/Put", 2 * MEGABYTE);
      admitted.acknowledgePing();
      for (int i = 0; i < 6; i++) {
        waiting.begin("KV/Put", 2 * MEGABYTE);
      }

      assertThat(waiting.nextStatus()).startsWith("8 " + REJECTED);
    }
  }

  /** A proxy does this when its client gives up. */
  @Test
  void waitingUploadThatEndsWithinItsMessage_isRejectedAtOnce() throws Exception {
    try (Served served = open(LIMITS);
        RawGrpc proxy = new RawGrpc(served)) {
      proxy.begin("KV/Put", 2 * MEGABYTE);
      proxy.begin("KV/Put", 2 * MEGABYTE);
      proxy.end(proxy.begin("KV/Put", MEGABYTE));

      assertThat(proxy.nextStatus()).endsWith(EtcdStatus.MESSAGE_MALFORMED.text());
    }
  }

  private static PutRequest put(String key, int bytes) {
    return PutRequest.newBuilder()
        .setKey(bytes(key))
        .setValue(ByteString.copyFrom(new byte[bytes]))
        .build();
  }

  @ParameterizedTest
  @CsvSource({"30, 1000000, 1000", "300, 50000, 1000", "1000, 30000, 200"})
  void burstOfLargePuts_allAreWritten(int count, int bytes, int callsMax) throws Exception {
    try (Served served = open(LIMITS.withConnectionCallsMax(callsMax))) {
      List<Future<PutResponse>> puts = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        puts.add(KVGrpc.newFutureStub(served.channel()).put(put("p" + i, bytes)));
      }

      for (int i = 0; i < count; i++) {
        puts.get(i).get();
        assertThat(served.store().kv().get("p" + i).exists()).isTrue();
      }
      awaitLargestRequestsAreServed(served);
    }
  }

  /** Takes all the memory for large requests, until the clients are closed. */
  private static List<Socket> stalledUploads(Served served) throws IOException {
    List<Socket> stalled = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      stalled.add(
          send(served, upload(MEGABYTE).replace("Connection: close", "Expect: 100-continue")));
      assertThat(stalled.get(i).getInputStream().readNBytes(12))
          .asString(US_ASCII)
          .isEqualTo("HTTP/1.1 100");
    }
    return stalled;
  }

  @Test
  void waitingPuts_delayNoSmallRequest_andAreDroppedIfTheirCallersGiveUp() throws Exception {
    try (Served served = open(LIMITS)) {
      List<Socket> stalled = stalledUploads(served);
      var client = KVGrpc.newFutureStub(served.channel());
      List<Future<PutResponse>> impatient = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        impatient.add(client.put(put("dropped", 100_000)));
      }
      Future<PutResponse> patient = client.put(put("kept", MEGABYTE));

      served.put("same", "connection");
      Received<LeaseKeepAliveRequest, LeaseKeepAliveResponse> renewal = new Received<>(1);
      LeaseGrpc.newStub(served.channel())
          .leaseKeepAlive(renewal)
          .onNext(LeaseKeepAliveRequest.newBuilder().setID(1).build());
      renewal.await(response -> true);
      assertThatThrownBy(
              client.withDeadlineAfter(100, TimeUnit.MILLISECONDS).put(put("dropped", MEGABYTE))
                  ::get)
          .hasMessageContaining("DEADLINE_EXCEEDED");
      assertThat(impatient).allMatch(put -> put.cancel(true));
      served.put("after", "the cancellations");
      for (Socket upload : stalled) {
        upload.close();
      }

      patient.get();
      assertThat(served.store().kv().get("dropped").exists()).isFalse();
      for (Socket upload : stalledUploads(served)) { // No memory has leaked.
        upload.close();
      }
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
  void largeJsonBodies_wait_untilStalledClientsAreGone() throws Exception {
    try (Served served = open(LIMITS)) {
      List<Socket> stalled = stalledUploads(served);
      String json = "{\"key\":\"cA==\",\"value\":\"" + "A".repeat(MEGABYTE) + "\"}";
      HttpRequest put =
          HttpRequest.newBuilder(served.url("/v3/kv/put"))
              .POST(HttpRequest.BodyPublishers.ofString(json))
              .build();
      HttpClient http = HttpClient.newHttpClient();
      List<Future<HttpResponse<Void>>> waiting = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        send(served, upload(MEGABYTE)).close(); // a caller that gives up
        waiting.add(http.sendAsync(put, HttpResponse.BodyHandlers.discarding()));
      }

      assertOthersAreServed(served);
      assertThat(waiting).noneMatch(Future::isDone);
      for (Socket client : stalled) {
        client.close();
      }
      for (Future<HttpResponse<Void>> response : waiting) {
        assertThat(response.get().statusCode()).isEqualTo(200);
      }
      awaitLargestRequestsAreServed(served);
    }
  }

  @Test
  void jsonRequestThatGetsNoMemoryInTime_isRejected() throws Exception {
    GatewayLimits limits =
        LIMITS.withRequestBytesMax(50_000).withRequestTimeout(Duration.ofMillis(100));
    try (Served served = open(limits);
        Socket watch =
            send(
                served,
                upload(75_000).replace("kv/put", "watch")
                    + " ".repeat(74_967)
                    + "{\"create_request\":{\"key\":\"aw==\"}}")) {
      // A stream holds its body for as long as it is open.
      assertThat(watch.getInputStream().readNBytes(12))
          .asString(US_ASCII)
          .isEqualTo("HTTP/1.1 200");

      try (Socket waiting = send(served, upload(75_000))) {
        assertThat(response(waiting)).startsWith("HTTP/1.1 429").contains("pendingBytesMax");
      }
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
      assertThat(grpc.nextReset()).as("an error would hide the status").hasToString("NO_ERROR");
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
