package io.replistore.examples.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/** Runs one instance. The arguments are its name (a, b or c) and its HTTP port. */
public class ShopServer {
  public static void main(String[] args) throws IOException {
    String name = args[0];
    RaftStoreConfig.Builder config = RaftStoreConfig.builder().clusterName("shop");
    config.peers("a=127.0.0.1:7430", "b=127.0.0.1:7431", "c=127.0.0.1:7432");
    config.self(name).dataDirectory(Path.of("data", name));
    ReplicatedStore store = RaftStore.open(config.build());

    Shop shop = new Shop(store, name);
    shop.instances.logChanges();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(shop, store)));

    HttpServer http = HttpServer.create();
    http.bind(new InetSocketAddress("localhost", Integer.parseInt(args[1])), 0);
    http.createContext("/", exchange -> serve(shop, store, exchange));
    http.start();
    System.out.println(name + " serves HTTP");
  }

  private static void stop(Shop shop, ReplicatedStore store) {
    shop.close();
    store.close();
  }

  private static void serve(Shop shop, ReplicatedStore store, HttpExchange exchange)
      throws IOException {
    String[] path = (exchange.getRequestURI().getPath() + "/").split("/", -1);
    String id = path[2];
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    int status = 200;
    Object response;
    try {
      response =
          switch (exchange.getRequestMethod() + " " + path[1]) {
            case "POST products" -> shop.catalog.products.put(id, Product.parse(body));
            case "GET products" ->
                shop.catalog.page(id, 2).stream().map(e -> e.key() + ": " + e.value()).toList();
            case "POST orders" -> shop.checkout.sell(id, body) ? "sold" : "sold out";
            case "GET sold-out" -> shop.stock.soldOut();
            case "GET instances" -> shop.instances.list();
            case "GET reorder" -> store.kv().get("/reorder").utf8();
            default -> throw new IllegalArgumentException("unknown request");
          };
    } catch (RuntimeException e) {
      status = e instanceof StoreException ? 503 : 400;
      response = e;
    }
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write((response + "\n").getBytes(UTF_8));
    }
  }
}
