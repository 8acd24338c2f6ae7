package io.replistore.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeResponse;
import io.replistore.gateway.shaded.etcd.LeaseGrpc;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesRequest;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.Channel;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that exceeds the limits does not affect other clients. */
@NeedsSockets
class GreedyClientTest {
  private static final int STREAMS = 20_000;
  private static final String PUT = "POST /v3/kv/put HTTP/1.1\r\n";
  private static final String LENGTH = "Content-Length: " + (100 << 20);
  private static final String TOO_LARGE = "\"message\":\"etcdserver: request is too large\"";

  /** A request to watch the key "k". */
  static Received<WatchRequest, WatchResponse> watch(Channel channel) {
    Received<WatchRequest, WatchResponse> client = new Received<>(10);
    WatchGrpc.newStub(channel)
        .watch(client)
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(Served.bytes("k")))
                .build());
    return client;
  }

  @Test
  void allStreamsRequested_halfAreGranted_othersStillWatchAndPut() {
    GatewayLimits limits = GatewayLimits.DEFAULT.withCallsMax(STREAMS);
    try (Served served = Served.open(options -> options.limits(limits))) {
      List<Received<WatchRequest, WatchResponse>> greedy = new ArrayList<>();
      for (int i = 0; i < STREAMS; i++) {
        greedy.add(watch(served.channel()));
      }
      await()
          .atMost(Duration.ofMinutes(3))
          .until(() ->
              greedy.stream().allMatch(one -> one.end().isDone() || !one.responses().isEmpty()));
      assertThat(greedy.stream().filter(one -> one.end().isCompletedExceptionally()))
          .hasSize(STREAMS / 2)
          .allSatisfy(one ->
              assertThatThrownBy(() -> one.end().join())
                  .hasMessageContaining("etcdserver: too many requests"));

      ManagedChannel other = Served.channel(served.gateway());
      try {
        Received<WatchRequest, WatchResponse> modest = watch(other);
        modest.await(WatchResponse::getCreated);
        served.put("k", "1");
        modest.await(response -> response.getEventsCount() == 1);
      } finally {
        other.shutdownNow();
      }
      served.channel().shutdownNow();
      // The gateway has one of its own, for the users.
      await().until(() -> served.store().metrics().watchers() <= 1);
    }
  }

  @Test
  void hundredMebibytes_rejected_connectionContinues() {
    try (Served served = Served.open()) {
      PutRequest large =
          PutRequest.newBuilder()
              .setKey(Served.bytes("k"))
              .setValue(ByteString.copyFrom(new byte[100 << 20]))
              .build();
      assertThatThrownBy(() -> KVGrpc.newBlockingStub(served.channel()).put(large))
          .hasMessageContaining("RESOURCE_EXHAUSTED");
      served.put("k", "small");
      PutRequest tooLarge =
          large.toBuilder().setValue(ByteString.copyFrom(new byte[1_700_000])).build();
      assertThatThrownBy(() -> KVGrpc.newBlockingStub(served.channel()).put(tooLarge))
          .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void hundredMebibytesOfJson_rejected_othersAreServedMeanwhile_connectionContinues(
      boolean isChunked) throws Exception {
    String mebibyte = "A".repeat(1 << 20);
    byte[] part = (isChunked ? "100000\r\n" + mebibyte + "\r\n" : mebibyte).getBytes(US_ASCII);
    try (Served served = Served.open();
        Socket greedy = new Socket("127.0.0.1", served.url("").getPort())) {
      send(greedy, PUT + (isChunked ? "Transfer-Encoding: chunked" : LENGTH) + "\r\n\r\n");
      for (int i = 0; i < 100; i++) {
        greedy.getOutputStream().write(part);
        if (i % 25 == 0) {
          assertThat(served.post("/v3/kv/put", "{\"key\":\"aw==\"}").statusCode()).isEqualTo(200);
        }
      }
      send(greedy, isChunked ? "0\r\n\r\n" : "");
      send(greedy, "GET /version HTTP/1.1\r\nConnection: close\r\n\r\n");
      assertThat(new String(greedy.getInputStream().readAllBytes(), US_ASCII))
          .startsWith("HTTP/1.1 413 ")
          .containsSubsequence(TOO_LARGE, "HTTP/1.1 200 ", "etcdserver");
    }
  }

  /** curl does this. */
  @Test
  void hundredMebibytesOfJson_expectContinue_isRejectedBeforeTheBodyIsSent() throws Exception {
    try (Served served = Served.open();
        Socket greedy = new Socket("127.0.0.1", served.url("").getPort())) {
      send(greedy, PUT + LENGTH + "\r\nExpect: 100-continue\r\n\r\n");
      assertThat(new String(greedy.getInputStream().readAllBytes(), US_ASCII))
          .startsWith("HTTP/1.1 413 ")
          .contains(TOO_LARGE);
    }
  }

  private static void send(Socket client, String text) throws IOException {
    client.getOutputStream().write(text.getBytes(US_ASCII));
  }

  @Test
  void connections_oneTooMany_isClosed_untilAnotherCloses() throws Exception {
    GatewayLimits limits = GatewayLimits.DEFAULT.withConnectionsMax(1);
    try (Served served = Served.open(options -> options.limits(limits))) {
      served.put("k", "first");
      assertThatThrownBy(() -> served.get("/version")).isInstanceOf(IOException.class);
      served.put("k", "still there");

      served.channel().shutdownNow();
      await().ignoreExceptions().until(() -> served.get("/version").statusCode() == 200);
    }
  }

  @Test
  void clientsDisconnectDuringARequest_leakNothing() throws Exception {
    try (Served served = Served.open()) {
      served.put("k", "before");
      for (String beginning :
          List.of("POST /v3/kv/put HTTP/1.1\r\nContent-Length: 1000000\r\n\r\n{", "PRI * HTTP")) {
        for (int i = 0; i < 20; i++) {
          try (Socket client = new Socket("127.0.0.1", served.url("").getPort())) {
            client.getOutputStream().write(beginning.getBytes(US_ASCII));
          }
        }
      }
      // The channel of this test, and the client that sends the query.
      await().until(() -> served.get("/metrics").body().contains("_connections 2\n"));
      served.put("k", "after");
    }
  }

  @Test
  void responsesNotRead_noMoreAreBuilt_untilTheClientDisconnects() {
    GatewayLimits limits = GatewayLimits.DEFAULT.withResponseBytesMax(8 << 20);
    try (Served served = Served.open(options -> options.limits(limits))) {
      for (int i = 0; i < 5; i++) {
        served.store().kv().put(Bytes.utf8("k" + i), Bytes.of(new byte[1 << 20]), o -> o);
      }
      RangeRequest all =
          RangeRequest.newBuilder()
              .setKey(Served.bytes("k"))
              .setRangeEnd(Served.bytes("l"))
              .setSortOrder(RangeRequest.SortOrder.DESCEND)
              .build();
      ManagedChannel lazy = Served.channel(served.gateway());
      var client = KVGrpc.newBlockingStub(served.channel()).withMaxInboundMessageSize(64 << 20);
      await()
          .until(() -> {
            // Sent again each time, because it is rejected if the other request arrives first.
            KVGrpc.newStub(lazy).range(all, new Received<RangeRequest, RangeResponse>(0));
            return isRejected(() -> client.range(all));
          });

      // In key order, the range is sent in parts instead.
      assertThat(client.range(all.toBuilder().clearSortOrder().build()).getKvsCount()).isEqualTo(5);

      lazy.shutdownNow();
      await().until(() -> !isRejected(() -> client.range(all)));
    }
  }

  @Test
  void clientCancelsDuringAResponse_isNotLogged() {
    List<LogRecord> logged = new CopyOnWriteArrayList<>();
    Logger grpc = Logger.getLogger("io.replistore.gateway.shaded.grpc");
    Handler handler =
        new StreamHandler() {
          @Override
          public void publish(LogRecord entry) {
            logged.add(entry);
          }
        };
    grpc.addHandler(handler);
    try (Served served = Served.open()) {
      for (int i = 0; i < 3; i++) {
        served.store().kv().put(Bytes.utf8("k" + i), Bytes.of(new byte[1 << 20]), o -> o);
      }
      Received<RangeRequest, RangeResponse> client = new Received<>(0);
      KVGrpc.newStub(served.channel())
          .withDeadlineAfter(500, TimeUnit.MILLISECONDS)
          .range(
              RangeRequest.newBuilder()
                  .setKey(Served.bytes("k"))
                  .setRangeEnd(Served.bytes("l"))
                  .build(),
              client);
      assertThatThrownBy(() -> client.end().join()).hasMessageContaining("DEADLINE_EXCEEDED");
      served.put("k", "after");
      assertThat(logged).isEmpty();
    } finally {
      grpc.removeHandler(handler);
    }
  }

  @Test
  void oldEventsNotRead_useBoundedHeap_andArriveLater() {
    GatewayLimits limits = GatewayLimits.DEFAULT.withResponseBytesMax(4 << 20);
    try (Served served = Served.open(options -> options.limits(limits))) {
      // More than a client buffers before it reads.
      served.store().kv().put(Bytes.utf8("k"), Bytes.of(new byte[1_400_000]), o -> o);
      WatchRequest fromTheStart =
          WatchRequest.newBuilder()
              .setCreateRequest(
                  WatchCreateRequest.newBuilder().setKey(Served.bytes("k")).setStartRevision(1))
              .build();
      List<ManagedChannel> channels = new ArrayList<>();
      List<Received<WatchRequest, WatchResponse>> lazy = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        channels.add(Served.channel(served.gateway()));
        lazy.add(new Received<>(1));
        WatchGrpc.newStub(channels.get(i)).watch(lazy.get(i)).onNext(fromTheStart);
      }
      await().until(() -> lazy.stream().noneMatch(one -> one.responses().isEmpty()));

      Received<WatchRequest, WatchResponse> modest = watch(served.channel());
      modest.await(WatchResponse::getCreated);
      served.put("k", "small");
      modest.await(response -> response.getEventsCount() == 1);

      lazy.forEach(one -> one.read(1));
      await().until(() -> lazy.stream().allMatch(one -> one.responses().size() == 2));
      assertThat(lazy).noneMatch(one -> one.end().isDone());
      channels.forEach(ManagedChannel::shutdownNow);
    }
  }

  @Test
  void listAllLeases_doesNotRunOnANetworkThread() {
    Set<String> threads = ConcurrentHashMap.newKeySet();
    try (Served served =
        Served.open(o -> o.viewFor((store, shown) -> recordingThreads(store, threads)))) {
      LeaseGrpc.newBlockingStub(served.channel())
          .leaseLeases(LeaseLeasesRequest.getDefaultInstance());
      assertThat(threads).singleElement().asString().startsWith("gateway-blocking");
    }
  }

  /** Wraps the store, and records the threads that list its leases. */
  private static ReplicatedStore recordingThreads(ReplicatedStore store, Set<String> threads) {
    return (ReplicatedStore)
        Proxy.newProxyInstance(
            ReplicatedStore.class.getClassLoader(),
            new Class<?>[] {ReplicatedStore.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("leases")) {
                threads.add(Thread.currentThread().getName());
              }
              return method.invoke(store, arguments);
            });
  }

  private static boolean isRejected(Runnable call) {
    try {
      call.run();
      return false;
    } catch (StatusRuntimeException e) {
      assertThat(e).hasMessageContaining("etcdserver: too many requests");
      return true;
    }
  }
}
