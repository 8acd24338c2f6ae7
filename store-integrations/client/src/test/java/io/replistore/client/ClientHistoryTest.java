package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.history.Check;
import io.replistore.history.History.MemberEnd;
import io.replistore.history.HistoryChecker;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Outcome;
import io.replistore.history.Report;
import io.replistore.history.traffic.Ending;
import io.replistore.history.traffic.Endpoint;
import io.replistore.history.traffic.Members;
import io.replistore.history.traffic.Recorder;
import io.replistore.history.traffic.StoreEndpoint;
import io.replistore.history.traffic.Traffic;
import io.replistore.history.traffic.TrafficOptions;
import io.replistore.history.traffic.WholeWatches;
import io.replistore.history.traffic.Workload;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three clients under kills, pauses and partitions, with all checks of a history. */
@NeedsSockets
class ClientHistoryTest {
  private static final long SEED = Long.getLong("replistore.seed", 1);
  private static final int FAULTS = Integer.getInteger("replistore.faults", 4);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration FAULT = Duration.ofMillis(2_500);

  private final ServedCluster served = new ServedCluster();
  private final Random random = new Random(SEED);
  private final Recorder recorder = new Recorder();
  private final Map<String, Endpoint> clients = new TreeMap<>();

  @AfterEach
  void close() {
    served.close();
  }

  @Test
  void clients_underFaults_keepAllGuarantees() throws InterruptedException {
    WholeWatches wholeWatches = new WholeWatches(recorder);
    List<ReplicatedStore> stores = new ArrayList<>();
    for (String name : List.of("x", "y", "z")) {
      stores.add(served.client(o -> o.name(name).requestTimeout(TIMEOUT)));
      clients.put(name, endpoint(name, stores.get(stores.size() - 1)));
      wholeWatches.opened(clients.get(name));
    }
    Members members =
        new Members() {
          @Override
          public List<String> names() {
            return List.copyOf(clients.keySet());
          }

          @Override
          public Optional<Endpoint> find(String name) {
            return Optional.of(clients.get(name));
          }
        };
    Traffic traffic =
        new Traffic(
            members,
            recorder,
            wholeWatches,
            new TrafficOptions(SEED, TIMEOUT, Duration.ofMillis(40), Duration.ofSeconds(2)));
    EnumSet.complementOf(EnumSet.of(Workload.BACKUP))
        .forEach(workload -> traffic.start(workload, 2));

    for (int i = 0; i < FAULTS; i++) {
      int kind = i;
      recorder.disturb(
          "fault " + kind, () -> inject(kind % 4, stores.get(random.nextInt(stores.size()))));
      int enough = recorder.responded() + 200;
      await().until(() -> recorder.responded() > enough);
      wholeWatches.refresh();
    }
    traffic.stop();

    new Ending(members, recorder, wholeWatches, Duration.ofMinutes(1)).conclude("healed");
    Report report = new HistoryChecker(Duration.ofSeconds(10)).check(recorder.history());
    report.requireNoViolation();
    // As on a member, a compaction can destroy a response, but not the outcome.
    assertThat(recorder.history().operations())
        .noneMatch(operation ->
            operation.outcome() instanceof Outcome.Unknown unknown
                && unknown.appliedAt().isEmpty());
    assertThat(report.checks(Check.K3)).isGreaterThan(500);
    assertThat(report.checks(Check.W1)).isGreaterThan(100);
  }

  private void inject(int kind, ReplicatedStore client) {
    TestMember member =
        kind == 3
            ? served.cluster().leader()
            : await().ignoreExceptions().until(() -> served.memberOf(client), found -> true);
    switch (kind) {
      case 0 -> during(served.proxy(member)::pause, served.proxy(member)::resume);
      case 1 ->
          during(
              () -> served.cluster().network().isolate(member), served.cluster().network()::heal);
      default -> during(() -> served.kill(member), () -> served.restart(member));
    }
  }

  private static void during(Runnable begin, Runnable end) {
    begin.run();
    await().pollDelay(FAULT).until(() -> true);
    end.run();
  }

  /** A client has no hash, so its final state gets that of the leader. */
  private Endpoint endpoint(String name, ReplicatedStore client) {
    Endpoint plain = new StoreEndpoint(new Incarnation(name, 1), client);
    return Proxies.of(
        Endpoint.class,
        plain,
        (method, args) -> {
          if (!method.getName().equals("end")) {
            return Proxies.call(plain, method, args);
          }
          RangeResult all = client.kv().range(KeyRange.all(), RangeOptions::serializable);
          return new MemberEnd(
              all.keyValues(),
              served.cluster().leader().store().maintenance().hash(all.revision()));
        });
  }
}
