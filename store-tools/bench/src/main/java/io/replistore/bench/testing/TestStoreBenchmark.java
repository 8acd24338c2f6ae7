package io.replistore.bench.testing;

import io.replistore.api.KeyRange;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Txn;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Warmup;

/**
 * The five failure tests of docs/guide/testing.md, each with opening and closing its store. Target:
 * less than 50 ms each.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 5, time = 2)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class TestStoreBenchmark {
  private static final Duration PAST_THE_TTL = Duration.ofSeconds(16);

  @Benchmark
  public void unknownOutcome() {
    try (TestStore test = TestStore.open()) {
      Txn payment =
          test.store().txn().when(Compare.notExists("/paid/7")).then(Op.put("/paid/7", "20 EUR"));
      test.loseNextResponse(KeyRange.prefix("/paid/"));
      check(fails(IndeterminateException.class, payment::commit));
      check(!payment.commit().succeeded());
      check(test.store().kv().get("/paid/7").exists());
    }
  }

  @Benchmark
  public void outage() {
    try (TestStore test = TestStore.open()) {
      KeyValueStore kv = test.store().kv();
      kv.put("/rate", "100");
      test.loseQuorum();
      check(fails(NoLeaderException.class, () -> kv.put("/rate", "200")));
      check(kv.get("/rate", o -> o.serializable()).exists());
      test.regainQuorum();
      check(kv.get("/rate").exists());
    }
  }

  @Benchmark
  public void compactedWatch() {
    try (TestStore test = TestStore.open()) {
      List<WatchSignal> signals = new ArrayList<>();
      test.store().watch().prefix("/config/", signals::add);
      test.compactBehindWatchers(other -> other.kv().put("/config/rate", "200"));
      check(signals.getFirst() instanceof WatchSignal.Compacted);
    }
  }

  @Benchmark
  public void crashedLeader() {
    try (TestStore test = TestStore.open()) {
      join(test, "a");
      Candidacy next = join(test, "b");
      test.instance("a").crash();
      check(next.leadership().isEmpty());
      test.clock().advance(PAST_THE_TTL);
      check(next.leadership().isPresent());
    }
  }

  @Benchmark
  public void staleWrite() {
    try (TestStore test = TestStore.open()) {
      Leadership former = join(test, "a").leadership().orElseThrow();
      Candidacy next = join(test, "b");
      test.instance("a").disconnect();
      test.clock().advance(PAST_THE_TTL);
      test.instance("a").reconnect();
      check(next.leadership().isPresent());
      check(
          !test.store()
              .txn()
              .when(former.guard())
              .then(Op.put("/plan", "old"))
              .commit()
              .succeeded());
    }
  }

  private static Candidacy join(TestStore test, String name) {
    return test.instance(name).store().coordination().election("planner").join(name, new Idle());
  }

  private static boolean fails(Class<? extends StoreException> expected, Runnable request) {
    try {
      request.run();
      return false;
    } catch (StoreException e) {
      return expected.isInstance(e);
    }
  }

  private static void check(boolean isAsExpected) {
    if (!isAsExpected) {
      throw new AssertionError("the measured test has failed");
    }
  }

  private static final class Idle implements CandidateListener {
    @Override
    public void onElected(Leadership leadership) {}

    @Override
    public void onRevoked(LossReason reason) {}
  }
}
