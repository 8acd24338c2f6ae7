package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.LoopDisk;
import io.replistore.core.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

/**
 * Runs the order service through deployments and incidents, and judges it from outside. Started by
 * {@code .ci/soak}.
 */
class Soak {
  private final Duration length = Duration.ofMinutes(Long.getLong("replistore.minutes", 5));
  private final Duration backupInterval =
      Collections.max(List.of(Duration.ofMinutes(1), length.dividedBy(12)));
  private final Retention retention = Retention.configured();
  private final Mode mode = Mode.configured();
  private final Volume volume = Volume.configured();
  private final int rate = Integer.getInteger("soak.rate", 15);
  private final Path directory = Path.of("target/soak").toAbsolutePath();
  private final Verdict verdict = new Verdict();

  @Test
  void service_doesAllWorkOnce_andAlertsOnlyWithACause() throws IOException {
    assertThat(LoopDisk.obstacle()).as("why there can be no volumes").isEmpty();
    FileSystemUtils.deleteRecursively(directory);
    Image image =
        new Image(directory.resolve("image"), Path.of(System.getProperty("soak.jar")), bug());
    try (Fleet fleet = new Fleet(directory)) {
      fleet.provision(image, backupInterval, retention, volume);
      try (Prometheus prometheus = new Prometheus(directory.resolve("prometheus"), fleet.all())) {
        Runtime.getRuntime()
            .addShutdownHook(
                new Thread(() -> {
                  prometheus.close();
                  fleet.close();
                }));
        fleet.start();
        run(fleet, new Operator(fleet, image.secureHttp()), prometheus);
      }
    } catch (IOException | RuntimeException | AssertionError e) {
      verdict.fail("the run was aborted", e.toString());
      throw e;
    } finally {
      Files.writeString(directory.resolve("report.txt"), verdict.toString());
      System.out.print(verdict);
    }
    assertThat(verdict.brokenRules()).as("see %s", directory).isEmpty();
  }

  private static Optional<PlantedBug> bug() throws IOException {
    List<PlantedBug> all = PlantedBug.all();
    return Optional.ofNullable(System.getProperty("soak.bug"))
        .map(name ->
            all.stream()
                .filter(bug -> bug.name().equals(name))
                .findAny()
                .orElseThrow(() ->
                    new IllegalArgumentException("soak.bug must be one of " + all + ": " + name)));
  }

  private void run(Fleet fleet, Operator operator, Prometheus prometheus) throws IOException {
    Timeline timeline = new Timeline();
    ExpectedAlerts alerts = new ExpectedAlerts();
    Cost cost = new Cost(fleet);
    Instant disaster = Instant.MAX;
    verdict.report("mode: %s; %d orders/s".formatted(mode, rate));
    try (Resources resources = new Resources(fleet, retention);
        Traffic traffic = new Traffic(fleet, timeline, rate)) {
      new Schedule(
              length,
              mode,
              fleet,
              new Incidents(fleet, operator, timeline, alerts),
              timeline,
              verdict)
          .run();
      Timeline.Span run = new Timeline.Span(timeline.start, Instant.now());
      traffic.finish();
      Timeline.eventually("the queue is empty", () -> operator.queue("depth") == 0);
      Timeline.sleep(Duration.ofSeconds(10)); // for the outbox, and a tick at the very end

      Ledger.read(fleet.ledger())
          .judge(traffic.accepted().keySet(), run, timeline::isInFault, verdict);
      traffic.judge(verdict);
      cost.report(traffic.accepted().size(), prometheus, verdict);
      resources.reportCollections(verdict);
      for (Instance instance : fleet.all()) {
        instance.judgeLog(timeline, verdict);
      }
      alerts.judge(prometheus.alerts(timeline.start), verdict);
      long ordersInHistory = Math.min(traffic.accepted().size(), retention.minutes() * 60 * rate);
      volume.judge(fleet.log(), resources.diskMib(), ordersInHistory, verdict);
      List<Curve> curves = new ArrayList<>(resources.curves(prometheus, traffic, timeline));
      if (mode == Mode.STEADY) {
        curves.addAll(resources.curvesByInstance(prometheus, timeline));
      }
      curves.forEach(curve -> curve.judge(run, verdict));
      Files.writeString(
          directory.resolve("plot.svg"), new Plot(run, timeline.faults()).draw(curves));

      disaster = Instant.now();
      new Disaster(fleet, operator, timeline, backupInterval).run(traffic.accepted(), verdict);
    } finally {
      Instant end = disaster;
      Warnings.report(fleet.log(), time -> timeline.isInFault(time) || time.isAfter(end), verdict);
    }
  }
}
