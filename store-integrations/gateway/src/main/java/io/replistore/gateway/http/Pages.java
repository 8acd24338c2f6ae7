package io.replistore.gateway.http;

import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.Versions;
import io.replistore.gateway.shaded.grpc.Status;
import java.util.Optional;

/** The monitoring endpoints and the console. */
public final class Pages {
  private final HealthPages health;
  private final MetricsPage metrics;
  private final Optional<ConsolePages> console;

  /** Creates the pages; {@code console} is absent unless it is enabled. */
  public Pages(HealthPages health, MetricsPage metrics, Optional<ConsolePages> console) {
    this.health = health;
    this.metrics = metrics;
    this.console = console;
  }

  /** The pages that expose no data: all except the console. */
  Pages forMonitoring() {
    return new Pages(health, metrics, Optional.empty());
  }

  void handle(Exchange exchange, Caller caller) {
    if (health.check(exchange, caller)) {
      return;
    }
    switch (exchange.path()) {
      case "/version" -> exchange.respond(200, "application/json", version());
      case "/health" -> health.health(exchange, caller);
      case "/metrics" -> metrics.handle(exchange, caller);
      default ->
          console
              .filter(pages -> ConsolePages.has(exchange.path()))
              .ifPresentOrElse(
                  pages -> pages.handle(exchange, caller),
                  () -> exchange.fail(Status.NOT_FOUND.withDescription("Not Found")));
    }
  }

  private static String version() {
    return "{\"etcdserver\":\""
        + Versions.SERVER
        + "\",\"etcdcluster\":\""
        + Versions.CLUSTER
        + "\",\"storage\":\""
        + Versions.CLUSTER
        + "\"}";
  }
}
