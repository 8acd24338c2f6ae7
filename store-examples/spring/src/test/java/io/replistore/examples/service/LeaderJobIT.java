package io.replistore.examples.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.coordination.SessionOptions;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.Relays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader-only job in three real processes, judged by a journal outside the store. A run takes
 * longer than a shutdown would, so a leader that resigned early would overlap with its successor.
 */
class LeaderJobIT {
  private static final List<String> NAMES = List.of("member-a", "member-b", "member-c");
  private static final Duration TTL = SessionOptions.DEFAULT.ttl();

  /** A new Raft leader adds two election timeouts to each lease, for its holder to reconnect. */
  private static final Duration RECONNECT_TIME = Duration.ofMillis(2 * 400);

  /** For a loaded machine to commit the expiry, notify the successor and schedule its job. */
  private static final Duration SCHEDULING_ALLOWANCE = Duration.ofSeconds(2);

  private static final Pattern RAFT_ELECTION =
      Pattern.compile("(?m)^(\\S+) .*(?:leader elected|quorum regained) .* term=(\\d+)");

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
    Instant partitioned = Instant.now();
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
    assertFailoverTimes(partitioned, last(eventsOf(isolated, events())), takeover);
  }

  /** The last acknowledged renewal was sent before the partition, so the TTL counts from there. */
  private void assertFailoverTimes(Instant partitioned, Event stop, Event takeover)
      throws IOException {
    Duration stopped = Duration.between(partitioned, stop.time());
    Duration started = Duration.between(partitioned, takeover.time());
    Duration elected = Duration.between(partitioned, lastRaftElection(takeover.time()));
    System.out.printf(
        "after the partition: last Raft election at %d ms, old job stopped (%s) at %d ms,"
            + " new job started at %d ms%n",
        elected.toMillis(), stop.kind(), stopped.toMillis(), started.toMillis());

    assertThat(stop.kind()).isIn("end", "interrupted");
    assertThat(stopped).as("time until the old job stopped").isLessThan(TTL).isLessThan(started);
    assertThat(elected).as("time until the majority had a Raft leader").isLessThan(TTL);
    Duration expired = elected.isNegative() ? TTL : elected.plus(TTL).plus(RECONNECT_TIME);
    assertThat(started)
        .as("time until the new job started")
        .isLessThan(expired.plus(SCHEDULING_ALLOWANCE));
  }

  /** When a member first logged a leader of the last Raft term that began before {@code limit}. */
  private Instant lastRaftElection(Instant limit) throws IOException {
    TreeMap<Long, Instant> byTerm = new TreeMap<>();
    for (String name : NAMES) {
      Matcher line = RAFT_ELECTION.matcher(Files.readString(log(name), ISO_8859_1));
      while (line.find()) {
        Instant time = OffsetDateTime.parse(line.group(1)).toInstant();
        if (time.isBefore(limit)) {
          byTerm.merge(Long.valueOf(line.group(2)), time, (a, b) -> a.isBefore(b) ? a : b);
        }
      }
    }
    assertThat(byTerm).as("Raft elections in the members' logs").isNotEmpty();
    return byTerm.lastEntry().getValue();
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
