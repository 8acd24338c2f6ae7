package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.mvcc.StepCounter;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams of many pages, on a client and on the member behind its gateway. */
@NeedsSockets
class StreamTest {
  private static final StoreLimits LIMITS = StoreLimits.builder().pageEntriesMax(7).build();

  private final Random random = new Random(Long.getLong("replistore.seed", 0));
  private final StepCounter counter = new StepCounter();
  private final ReplicatedStore member =
      LocalStore.open(counter.counting(new InMemoryStorage()), LIMITS, Optional.empty());
  private final Server server = Server.gateway(member, o -> o);
  private final ReplicatedStore client = Server.ready(server.config().limits(LIMITS));

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void stream_anyOptions_returnsWhatOneRangeReturns() {
    for (int round = 0; round < 30; round++) {
      for (int i = 0; i < 30; i++) {
        member.namespace("/n/").kv().put(key(), key());
      }
      member.namespace("/n/").kv().delete(KeyRange.single(key()));
      RangeOptions options = options(member.kv().get("any").revision().value());
      KeyRange range = random.nextBoolean() ? KeyRange.all() : KeyRange.atLeast(key());

      for (ReplicatedStore store : List.of(member, client, client.namespace("/n/"))) {
        assertThat(store.kv().stream(range, _ -> options).toList())
            .as("%s %s", range, options)
            .isEqualTo(store.kv().range(range, _ -> options).keyValues());
      }
    }
  }

  @Test
  void streamOfAKeySpace_descending_beginsBelowItsUpperBound() {
    var letters = client.coordination().keySpace("/letters/", Codec.utf8(), Codec.utf8());
    List<String> all = IntStream.rangeClosed('a', 'z').mapToObj(Character::toString).toList();
    all.forEach(letter -> letters.put(letter, ""));

    assertThat(
            letters.stream(q ->
                q.from("c").before("x").reading(o -> o.sort(Sort.descending(Sort.Target.KEY)))))
        .map(Entry::key)
        .isEqualTo(all.subList(2, 23).reversed());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stream_atAnOldRevision_readsEachKeyOnce(boolean descending) {
    int keys = 700;
    IntStream.range(0, keys).forEach(i -> member.kv().put("/n/" + (1_000 + i), ""));
    Revision old = member.kv().get("any").revision();
    // The member remembers the latest changes, and reads what precedes them from the history.
    Op[] puts =
        IntStream.range(0, 100).mapToObj(i -> Op.put(i + "/".repeat(8_000), "")).toArray(Op[]::new);
    IntStream.range(0, 8).forEach(_ -> member.txn().then(puts).commit());
    Sort sort = new Sort(Sort.Target.KEY, descending);
    long before = counter.steps();

    assertThat(client.kv().stream(KeyRange.prefix("/n/"), o -> o.sort(sort).atRevision(old)))
        .hasSize(keys);

    // Each page of 7 looks ahead by up to 3 keys.
    assertThat(counter.steps() - before).isBetween((long) keys, keys * 3L / 2);
  }

  private RangeOptions options(long newest) {
    RangeOptions options =
        RangeOptions.DEFAULT
            .sort(new Sort(Sort.Target.KEY, random.nextBoolean()))
            .atRevision(Revision.of(random.nextLong(newest / 2, newest + 1)))
            .minModRevision(Revision.of(random.nextLong(1, newest / 2)))
            .limit(random.nextBoolean() ? RangeOptions.UNLIMITED : 1 + random.nextInt(30));
    return random.nextBoolean() ? options.keysOnly() : options;
  }

  private Bytes key() {
    byte[] bytes = new byte[1 + random.nextInt(4)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) random.nextInt(-1, 3);
    }
    return Bytes.of(bytes);
  }
}
