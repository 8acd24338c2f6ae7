package io.replistore.examples.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.error.StoreException;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Keeps orders in the store, and serves them by HTTP: {@code PUT} and {@code GET /orders/7}. */
public final class OrderService implements AutoCloseable {
  static final String HTTP_PORT = "8080";

  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final int UNAVAILABLE = 503;

  /** For requests that have begun when the pod ends. */
  private static final int LAST_REQUESTS_SECONDS = 1;

  private final ReplicatedStore store;
  private final HttpServer http;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private OrderService(ReplicatedStore store, InetSocketAddress address) throws IOException {
    this.store = store;
    http = HttpServer.create(address, 0);
    http.setExecutor(threads);
    http.createContext("/orders/", this::serve);
    http.createContext("/live", exchange -> answer(exchange, isLive() ? OK : UNAVAILABLE));
    http.createContext("/ready", this::ready);
    http.start();
  }

  /** Serves until the process is terminated. */
  public static void main(String[] args) throws IOException {
    RaftStoreConfig config = RaftStoreConfig.builder().settings(System.getenv()).build();
    int port = Integer.parseInt(System.getenv().getOrDefault("HTTP_PORT", HTTP_PORT));
    OrderService service =
        new OrderService(RaftStore.open(config), new InetSocketAddress(config.bindHost(), port));
    Runtime.getRuntime().addShutdownHook(new Thread(service::close, "shutdown"));
  }

  /** Whether this pod may get requests, and an update may continue; the body has the reason. */
  private void ready(HttpExchange exchange) throws IOException {
    LocalHealth health = store.cluster().localHealth();
    if (health.ready()) {
      answer(exchange, OK); // The reason of a serving member can quote stored values.
    } else {
      answer(exchange, UNAVAILABLE, Bytes.utf8(health.reason()));
    }
  }

  /** False after the member has stopped itself, as when its disk fails: a new start may help. */
  private boolean isLive() {
    return store.status().failure().isEmpty();
  }

  private void serve(HttpExchange exchange) throws IOException {
    Bytes key = Bytes.utf8(exchange.getRequestURI().getPath());
    try {
      if (exchange.getRequestMethod().equals("PUT")) {
        store.kv().put(key, Bytes.of(exchange.getRequestBody().readAllBytes()));
        answer(exchange, OK);
      } else {
        Bytes order = store.kv().get(key).value();
        answer(exchange, order == null ? NOT_FOUND : OK, order == null ? Bytes.empty() : order);
      }
    } catch (StoreException e) {
      answer(exchange, UNAVAILABLE, Bytes.utf8(StoreException.describe(e)));
    }
  }

  private static void answer(HttpExchange exchange, int status) throws IOException {
    answer(exchange, status, Bytes.empty());
  }

  private static void answer(HttpExchange exchange, int status, Bytes body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, body.length() == 0 ? -1 : body.length());
      exchange.getResponseBody().write(body.toByteArray());
    }
  }

  /** If this member leads, another one does before this returns. */
  @Override
  public void close() {
    http.stop(LAST_REQUESTS_SECONDS);
    threads.shutdown();
    store.close();
  }
}
