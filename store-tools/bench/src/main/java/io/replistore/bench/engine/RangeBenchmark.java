package io.replistore.bench.engine;

import io.replistore.api.KeyRange;
import io.replistore.api.kv.RangeResult;
import io.replistore.bench.engine.GetBenchmark.Bare;
import io.replistore.bench.engine.GetBenchmark.Loaded;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;
import org.rocksdb.RocksIterator;

/**
 * Local ranges of 100 keys against a bare iterator over the same bytes. Target: at least half as
 * many.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(1)
@State(Scope.Thread)
public class RangeBenchmark {
  private static final int LENGTH = 100;

  private final SplittableRandom random = new SplittableRandom(1);

  private int start() {
    return random.nextInt(Dataset.KEYS - LENGTH - 1);
  }

  /** 100 keys at the newest revision. */
  @Benchmark
  public RangeResult range(Loaded loaded) {
    int start = start();
    KeyRange range = KeyRange.closedOpen(loaded.keys[start], loaded.keys[start + LENGTH]);
    return loaded.store.kv().range(range, o -> o.serializable());
  }

  /** The same bytes, each key and value copied out. */
  @Benchmark
  public void bareIterator(Bare bare, Blackhole sink) {
    int start = start();
    try (RocksIterator iterator = bare.db.iterator()) {
      iterator.seek(bare.keys[start]);
      for (int i = 0; i < LENGTH; i++, iterator.next()) {
        sink.consume(iterator.key());
        sink.consume(iterator.value());
      }
    }
  }
}
