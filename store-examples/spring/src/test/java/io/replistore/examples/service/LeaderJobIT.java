package io.replistore.examples.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.LoopbackPorts;
import io.replistore.core.Relays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader-only job in three real processes, judged by a journal outside the store. A run takes
 * longer than a shutdown would, so a leader that resigned early would overlap with its successor.
 * The simulator's {@code FailoverTimeTest} checks how long a failover takes.
 */
class LeaderJobIT {
  private static final List<String> NAMES = List.of("member-a", "member-b", "member-c");

  private final List<Integer> ports = LoopbackPorts.free(9);
  private final Relays relays = new Relays(NAMES);
  private final Map<String, ServiceProcess> processes = new HashMap<>();
  private final ServiceClient client = new ServiceClient();

  @TempDir Path directory;

  private record Event(Instant time, String member, String kind) {}

  @AfterEach
  void close() throws InterruptedException {
    for (ServiceProcess process : processes.values()) {
      process.kill();
    }
    relays.close();
  }

  @Test
  void job_rollingRestartKillAndPartition_runsOnOneInstanceAtATime() throws Exception {
    Files.createFile(journal());
    for (String name : NAMES) {
      start(name);
    }
    for (String name : NAMES) {
      awaitServing(name);
    }

    // A restarted member joins at the end of the queue, so stopping the leader restarts all three.
    String leader = awaitRunOtherThan("", 0);
    for (int i = 0; i < NAMES.size(); i++) {
      String stopped = leader;
      int before = events().size();
      processes.get(stopped).stop();
      processes.get(stopped).restart();
      awaitServing(stopped);
      leader = awaitRunOtherThan(stopped, before);
    }
    assertNoOverlap(events());
    assertThat(events()).noneMatch(event -> event.kind().equals("interrupted"));

    String killed = leader;
    processes.get(killed).kill();
    int afterKill = events().size();
    processes.get(killed).restart();
    awaitServing(killed);
    String isolated = awaitRunOtherThan(killed, afterKill);

    int beforePartition = events().size();
    for (String other : NAMES) {
      relays.stall(isolated, other);
      relays.stall(other, isolated);
    }
    String successor = awaitRunOtherThan(isolated, beforePartition);
    relays.heal();
    awaitServing(isolated);
    int afterHealing = events().size();
    await().until(() -> events().size() > afterHealing + 1);

    assertNoOverlap(eventsFrom(afterKill));
    List<Event> since = eventsFrom(beforePartition);
    Event takeover = eventsOf(successor, since).get(0);
    assertThat(since.subList(since.indexOf(takeover), since.size()))
        .allMatch(event -> event.member().equals(successor));
    Event stop = last(eventsOf(isolated, events()));
    assertThat(stop.kind()).isIn("end", "interrupted");
    assertThat(stop.time()).isBefore(takeover.time());
  }

  private Path log(String name) {
    return directory.resolve(name + ".log");
  }

  private void start(String name) throws IOException {
    int index = NAMES.indexOf(name);
    int bindPort = ports.get(3 + index);
    relays.listen(name, ports.get(index), bindPort);
    String peers = NAMES.stream().map(n -> n + "=" + address(n)).collect(Collectors.joining(","));
    List<String> arguments =
        List.of(
            "--server.address=127.0.0.1",
            "--server.port=" + httpPort(name),
            "--replistore.member=" + name,
            "--replistore.address=" + address(name),
            "--replistore.bind-host=127.0.0.1",
            "--replistore.bind-port=" + bindPort,
            "--replistore.peers=" + peers,
            "--replistore.data-directory=" + directory.resolve(name),
            "--export.journal=" + journal(),
            "--export.duration=2s");
    processes.put(name, new ServiceProcess(log(name), arguments));
  }

  private String address(String name) {
    return "127.0.0.1:" + ports.get(NAMES.indexOf(name));
  }

  private int httpPort(String name) {
    return ports.get(6 + NAMES.indexOf(name));
  }

  private void awaitServing(String name) throws IOException, InterruptedException {
    assertThat(client.put(httpPort(name), "rate", name)).isEqualTo(200);
  }

  /** Waits until another member is in a run that began at or after event {@code from}. */
  private String awaitRunOtherThan(String former, int from) {
    List<Event> seen =
        await()
            .until(
                () -> eventsFrom(from),
                events ->
                    !events.isEmpty()
                        && last(events).kind().equals("begin")
                        && !last(events).member().equals(former));
    return last(seen).member();
  }

  private static List<Event> eventsOf(String member, List<Event> events) {
    return events.stream().filter(event -> event.member().equals(member)).toList();
  }

  private static Event last(List<Event> events) {
    return events.get(events.size() - 1);
  }

  /** Each begin is followed by the end of the same run, and by nothing else. */
  private static void assertNoOverlap(List<Event> events) {
    for (int i = 0; i < events.size(); i++) {
      Event event = events.get(i);
      assertThat(event.kind().equals("begin"))
          .as("event %d of %s", i, events)
          .isEqualTo(i % 2 == 0);
      assertThat(event.member())
          .as("event %d of %s", i, events)
          .isEqualTo(events.get(i - i % 2).member());
    }
  }

  private Path journal() {
    return directory.resolve("journal");
  }

  private List<Event> events() throws IOException {
    return eventsFrom(0);
  }

  private List<Event> eventsFrom(int first) throws IOException {
    List<Event> events = new ArrayList<>();
    String text = Files.readString(journal());
    for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().skip(first).toList()) {
      String[] fields = line.split(" ", 3);
      events.add(new Event(Instant.parse(fields[0]), fields[1], fields[2]));
    }
    return events;
  }
}
