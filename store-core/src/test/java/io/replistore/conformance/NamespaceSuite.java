package io.replistore.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.kv.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A namespace behaves like a separate store, regardless of writes outside it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class NamespaceSuite {
  private static final int REQUESTS = 400;
  private static final int ROUNDS = 3;
  private static final StoreLimits LIMITS = StoreLimits.builder().txnOpsMax(7).build();

  /** Includes prefixes with no upper bound, and prefixes that resemble keys used inside. */
  private static final List<Bytes> PREFIXES =
      List.of(
          Bytes.utf8("/team-a/"),
          Bytes.utf8("a"),
          Bytes.of((byte) 0),
          Bytes.of((byte) 0xff),
          Bytes.of((byte) 0xff, (byte) 0xff),
          Bytes.of((byte) 'a', (byte) 0xff));

  /** Opens an empty store with these limits; the suite closes it. */
  protected abstract ReplicatedStore open(StoreLimits limits);

  @TestFactory
  Stream<DynamicTest> replay_throughANamespace_respondsAsEtcd() {
    return replays("1", NamespaceUnderTest::blocking);
  }

  @TestFactory
  Stream<DynamicTest> replay_throughFuturesOfANamespace_respondsAsEtcd() {
    return replays("2", NamespaceUnderTest::async);
  }

  private Stream<DynamicTest> replays(
      String numbers, BiFunction<ReplicatedStore, Bytes, StoreUnderTest> part) {
    List<String> names =
        Transcript.names().stream().filter(name -> name.matches(".*-" + numbers)).toList();
    assertThat(names).isNotEmpty();
    return names.stream()
        .map(name -> {
          Bytes prefix = PREFIXES.get(Math.floorMod(name.hashCode(), PREFIXES.size()));
          TranscriptReplayer replayer =
              new TranscriptReplayer(limits -> part.apply(open(limits), prefix));
          return dynamicTest(name + " in " + prefix, () -> replayer.replay(Transcript.load(name)));
        });
  }

  static LongStream seeds() {
    Long one = Long.getLong("replistore.seed");
    return one == null ? LongStream.rangeClosed(1, PREFIXES.size()) : LongStream.of(one);
  }

  /** Responses match the model, and keys outside the namespace are unchanged. */
  @ParameterizedTest
  @MethodSource("seeds")
  void run_randomRequestsWithOutsideWrites_behavesLikeASeparateStore(long seed) {
    Bytes prefix = PREFIXES.get((int) (seed % PREFIXES.size()));
    ReplicatedStore store = open(LIMITS);
    Neighbours neighbours = new Neighbours(store, prefix, new Random(seed));
    StoreUnderTest part = NamespaceUnderTest.blocking(store, prefix);
    try (RandomRun run =
        new RandomRun(seed, LIMITS, part, Optional.of(neighbours::changeSomething))) {
      for (int round = 0; round < ROUNDS; round++) {
        run.run(REQUESTS);
        neighbours.requireUntouched();
      }
    }
  }

  /** Puts and deletes keys outside a namespace, and tracks which must exist. */
  private static final class Neighbours {
    private final ReplicatedStore store;
    private final Bytes prefix;
    private final Random random;
    private final List<Bytes> keys;
    private final NavigableMap<Bytes, Bytes> expected = new TreeMap<>();

    Neighbours(ReplicatedStore store, Bytes prefix, Random random) {
      this.store = store;
      this.prefix = prefix;
      this.random = random;
      this.keys = keysOutside(prefix);
    }

    /** Keys below, equal to and above the prefix, including adjacent keys and keys used inside. */
    private static List<Bytes> keysOutside(Bytes prefix) {
      List<Bytes> beside = new ArrayList<>(RandomRequests.KEYS);
      beside.add(prefix);
      Bytes shorter = prefix.slice(0, prefix.length() - 1);
      int last = prefix.at(prefix.length() - 1) & 0xff;
      beside.add(shorter);
      if (last > 0) {
        beside.add(shorter.concat(Bytes.of((byte) (last - 1))));
        beside.add(shorter.concat(Bytes.of((byte) (last - 1), (byte) 0xff, (byte) 0xff)));
      }
      if (last < 0xff) {
        beside.add(shorter.concat(Bytes.of((byte) (last + 1))));
      }
      beside.removeIf(key -> key.isEmpty() || isInside(key, prefix));
      return beside;
    }

    private static boolean isInside(Bytes key, Bytes prefix) {
      return key.startsWith(prefix) && !key.equals(prefix);
    }

    /** Creates one revision by putting two keys or deleting one. */
    void changeSomething() {
      Bytes one = keys.get(random.nextInt(keys.size()));
      if (expected.remove(one) != null) {
        store.kv().delete(one);
        return;
      }
      Bytes other = keys.get(random.nextInt(keys.size()));
      Bytes value = Bytes.utf8("outside-" + random.nextInt(100));
      Op put = Op.put(one, value);
      store
          .txn()
          .then(one.equals(other) ? new Op[] {put} : new Op[] {put, Op.put(other, value)})
          .commit();
      expected.put(one, value);
      expected.put(other, value);
    }

    void requireUntouched() {
      NavigableMap<Bytes, Bytes> found = new TreeMap<>();
      for (KeyValue entry : store.kv().range(KeyRange.all()).keyValues()) {
        if (!isInside(entry.key(), prefix)) {
          found.put(entry.key(), entry.value());
        }
      }
      assertThat(found).isEqualTo(expected);
    }
  }
}
