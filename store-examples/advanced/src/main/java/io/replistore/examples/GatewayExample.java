package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.watch.Event;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Shares its store with a Node.js program, which writes an order. This program responds with a
 * bill.
 */
public final class GatewayExample {
  private static final String ORDERS = "/orders/";

  private GatewayExample() {}

  /** Runs the other program, which is {@code src/main/node/buyer.mjs}. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway =
            EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:0").build())) {
      store
          .watch()
          .prefix(ORDERS, signal -> signal.events().forEach(order -> writeBill(store, order)));
      run("node", buyer().toString(), gateway.clientUrls().getFirst());
    }
  }

  private static void writeBill(ReplicatedStore store, Event order) {
    String what = order.keyValue().valueUtf8();
    System.out.println("Java received an order: " + what);
    String number = order.key().utf8().substring(ORDERS.length());
    store.kv().put("/bills/" + number, what + ", 6 euros");
  }

  private static Path buyer() {
    // Maven runs this in the folder of the whole project, and tests in that of the module.
    Path module = Path.of("store-examples/advanced").toAbsolutePath();
    return (module.toFile().exists() ? module : Path.of("")).resolve("src/main/node/buyer.mjs");
  }

  private static void run(String... command) {
    try {
      Process program = new ProcessBuilder(command).redirectErrorStream(true).start();
      System.out.print(new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run node; install Node.js 26 or later", e);
    }
  }
}
