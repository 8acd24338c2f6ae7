package io.replistore.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutResult;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.client.internal.SimulatedServers.Condition;
import io.replistore.client.internal.request.KeyValueRequests;
import io.replistore.client.internal.request.LeaseRequests;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Login;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.route.Router;
import io.replistore.client.internal.transport.Target;
import io.replistore.client.internal.watch.Watchers;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.RevisionAges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The parts of a client, with three simulated servers. Only the jitter is unseeded. */
abstract class SimulatedClientFixture {
  static final Duration TIMEOUT = Duration.ofSeconds(5);
  static final List<String> KEYS = List.of("a", "b", "c");

  final Random random = new Random();
  final SimulatedServers servers = new SimulatedServers(random);
  final SimulatedLoop loop = servers.loop;
  final Position position = new Position(new RevisionAges(loop, () -> {}));
  private final Login login = new Login(Optional.empty(), loop, loop);
  final Router router =
      new Router(
          IntStream.of(1, 2, 3).mapToObj(port -> new Target("host", port)).toList(),
          servers,
          login,
          position);
  final StoreLimits limits = StoreLimits.DEFAULT;
  final Watchers watchers =
      new Watchers(loop, router, login, position, limits, MemoryBudget.onHeap());
  final Calls calls = new Calls(loop, router, login, position, limits, MemoryBudget.onHeap());
  final KeyValueRequests requests =
      new KeyValueRequests(
          calls, position, new LeaseRequests(calls, position, limits), watchers, limits);

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("replistore.seeds", 20));
  }

  void start(int seed) {
    random.setSeed(seed);
    router.start();
    loop.advance(Duration.ofMillis(100 + random.nextInt(2_000)));
  }

  SimulatedServers.Member current() {
    return servers.members.get(router.current().address().target().port() - 1);
  }

  CompletableFuture<PutResult> put(String key) {
    return requests.put((Op.Put) Op.put(key, ""), Deadline.after(TIMEOUT, loop));
  }

  void setAll(Condition condition) {
    servers.members.forEach(member -> member.set(condition));
  }

  /** Checks each signal against the history. */
  final class Checked implements WatchListener {
    final String key = KEYS.get(random.nextInt(KEYS.size()));
    final Watcher watcher;
    final List<Object> violations = new ArrayList<>();
    long progressed;
    long next = 1 + random.nextInt(servers.revision() + 2);

    Checked() {
      watcher =
          watchers.open(
              KeyRange.single(key), WatchOptions.DEFAULT.from(Revision.of(next)), this, loop);
    }

    @Override
    public void onSignal(WatchSignal signal) {
      long covered =
          signal instanceof WatchSignal.Events events
              ? events.revision().value()
              : signal instanceof WatchSignal.Progress progress ? progress.revision().value() : -1;
      List<Long> expected =
          LongStream.rangeClosed(next, covered)
              .filter(at -> servers.history.get((int) at).equals(key))
              .boxed()
              .toList();
      if (covered < next - 1
          || !signal.events().stream()
              .map(event -> event.revision().value())
              .toList()
              .equals(expected)) {
        violations.add(signal + " instead of " + expected + " from " + next);
      }
      next = covered + 1;
      progressed = signal instanceof WatchSignal.Progress ? covered : progressed;
    }

    void assertComplete() {
      watcher.resume();
      watcher.requestProgress();
      loop.advance(Duration.ofSeconds(3));
      assertThat(violations).isEmpty();
      assertThat(next).isEqualTo(servers.revision() + 1);
    }
  }

  void setHistories(long... ids) {
    servers.members.forEach(member -> member.historyId = ids[member.id - 1]);
  }
}
