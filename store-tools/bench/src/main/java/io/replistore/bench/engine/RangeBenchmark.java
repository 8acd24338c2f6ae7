package io.replistore.bench.engine;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.Entries;
import io.replistore.api.keyspace.KeySpace;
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
import org.openjdk.jmh.annotations.Setup;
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

  record Key(String tenant, long number) {}

  /** Composite keys of 10 tenants. */
  @State(Scope.Benchmark)
  public static class Tenants {
    KeySpace<Key, Bytes> space;

    @Setup
    public void setUp(Loaded loaded) {
      space =
          loaded.store.coordination().keySpace("/t/", Codec.composite(Key.class), Codec.bytes());
      for (int i = 0; i < 10 * LENGTH; i++) {
        space.put(new Key("tenant-" + i % 10, i), Dataset.value(i));
      }
    }
  }

  /** The 100 composite keys with one leading part, decoded. */
  @Benchmark
  public Entries<Key, Bytes> leadingPart(Tenants tenants) {
    String tenant = "tenant-" + random.nextInt(10);
    return tenants.space.entries(q -> q.startingWith(tenant).reading(o -> o.serializable()));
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
