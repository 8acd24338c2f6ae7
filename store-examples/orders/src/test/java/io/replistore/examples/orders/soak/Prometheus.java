package io.replistore.examples.orders.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.core.LoopbackPorts;
import io.replistore.micrometer.ReplistoreMetrics;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** A Prometheus server that scrapes the fleet, with the shipped alert rules unchanged. */
final class Prometheus implements AutoCloseable {
  private final String address = "127.0.0.1:" + LoopbackPorts.free();
  private final Process process;

  Prometheus(Path directory, List<Instance> instances) throws IOException {
    Files.createDirectory(directory);
    try (InputStream rules = ReplistoreMetrics.class.getResourceAsStream("prometheus-alerts.yml")) {
      Files.copy(rules, directory.resolve("alerts.yml"));
    }
    Path config =
        Files.writeString(
            directory.resolve("prometheus.yml"),
            """
            global: {scrape_interval: 5s, evaluation_interval: 5s}
            rule_files: [alerts.yml]
            scrape_configs:
              - job_name: orders
                metrics_path: /actuator/prometheus
                basic_auth: {username: viewer, password: %s}
                static_configs: [{targets: %s}]
            """
                .formatted(
                    Http.PASSWORD,
                    instances.stream().map(one -> "'127.0.0.1:" + one.port + "'").toList()));
    process =
        Programs.start(
            directory.resolve("log"),
            List.of(
                "prometheus",
                "--config.file=" + config,
                "--storage.tsdb.path=" + directory.resolve("data"),
                "--web.listen-address=" + address));
  }

  /** The times at which each alert was firing. */
  Map<String, Set<Instant>> alerts(Instant since) {
    Map<String, Set<Instant>> firing = new TreeMap<>();
    for (JsonNode series : query("max by (alertname) (ALERTS{alertstate='firing'})", since)) {
      firing.put(series.at("/metric/alertname").asString(), points(series).keySet());
    }
    return firing;
  }

  /** The values of an expression that has one series. */
  NavigableMap<Instant, Double> series(String expression, Instant since) {
    return points(query(expression, since).required(0));
  }

  /** The values of each series of an expression, which may have none. */
  List<NavigableMap<Instant, Double>> allSeries(String expression, Instant since) {
    List<NavigableMap<Instant, Double>> all = new ArrayList<>();
    query(expression, since).forEach(series -> all.add(points(series)));
    return all;
  }

  private static NavigableMap<Instant, Double> points(JsonNode series) {
    NavigableMap<Instant, Double> points = new TreeMap<>();
    series
        .required("values")
        .forEach(point ->
            points.put(
                Instant.ofEpochSecond(point.get(0).asLong()),
                Double.valueOf(point.get(1).asString())));
    return points;
  }

  private JsonNode query(String expression, Instant since) {
    long start = since.getEpochSecond();
    long end = Instant.now().getEpochSecond();
    long step = 5 + (end - start) / 10_000; // A response has at most 11,000 points.
    return Http.PLAIN
        .get(
            "http://%s/api/v1/query_range?start=%s&end=%s&step=%s&query=%s"
                .formatted(address, start, end, step, URLEncoder.encode(expression, UTF_8)))
        .at("/data/result");
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
