package io.replistore.gateway;

import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** An in-memory store behind a gateway, and a client of it. */
record Served(ReplicatedStore store, EtcdGateway gateway, ManagedChannel channel)
    implements AutoCloseable {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  static Served open(UnaryOperator<GatewayConfig.Builder> options) {
    return open(InMemoryStore.create(), options);
  }

  /** Serves the given store, and takes ownership of it. */
  static Served open(ReplicatedStore store, UnaryOperator<GatewayConfig.Builder> options) {
    EtcdGateway gateway =
        EtcdGateway.open(
            store, options.apply(GatewayConfig.builder().listen("127.0.0.1:0")).build());
    // Each gateway watches the users, and starts that watch asynchronously.
    await().until(() -> store.metrics().watchers() == 1);
    return new Served(store, gateway, channel(gateway));
  }

  static Served open() {
    return open(options -> options);
  }

  static ManagedChannel channel(EtcdGateway gateway) {
    return NettyChannelBuilder.forAddress(gateway.addresses().get(0)).usePlaintext().build();
  }

  static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  void put(String key, String value) {
    KVGrpc.newBlockingStub(channel)
        .put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build());
  }

  URI url(String path) {
    return URI.create("http://127.0.0.1:" + gateway.addresses().get(0).getPort() + path);
  }

  HttpResponse<String> get(String path, String... headers) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(url(path)).timeout(Duration.ofMinutes(1));
    return HTTP.send(
        (headers.length > 0 ? request.headers(headers) : request).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  HttpResponse<String> post(String path, String body, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url(path))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .timeout(Duration.ofMinutes(1));
    return HTTP.send(
        (headers.length > 0 ? request.headers(headers) : request).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    channel.shutdownNow();
    gateway.close();
    store.close();
  }
}
