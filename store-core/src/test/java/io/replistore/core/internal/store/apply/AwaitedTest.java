package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member with no waiting caller builds no response, but reaches the same state. */
class AwaitedTest {
  private static final long MIB = 1 << 20;

  @TempDir Path directory;
  private int recordReads;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void apply_awaitedOrNot_reachesTheSameState(long seed) {
    try (OneMember requested = new OneMember(new InMemoryStorage());
        OneMember other =
            new OneMember(RocksDbStorage.open(directory.resolve("db"), RocksDbOptions.DEFAULT))) {
      RandomCommands commands = new RandomCommands(seed, 60_000);
      Random sizes = new Random(seed);
      int rejected = 0;
      for (int i = 0; i < 150; i++) {
        List<Command> batch = new ArrayList<>();
        for (int size = 1 + sizes.nextInt(6); size > 0; size--) {
          batch.add(commands.next(requested.store.revision()));
        }
        List<Outcome> responses = requested.apply(batch, true);
        List<Outcome> outcomes = other.apply(batch, false);

        for (int k = 0; k < batch.size(); k++) {
          String where = "seed " + seed + " batch " + i + " command " + k + ": " + batch.get(k);
          if (responses.get(k) instanceof Outcome.Rejected response) {
            rejected++;
            assertThat(outcomes.get(k))
                .as(where)
                .isInstanceOfSatisfying(
                    Outcome.Rejected.class,
                    o -> assertThat(o.reason()).hasToString(response.reason().toString()));
          } else {
            assertThat(outcomes.get(k))
                .as(where)
                .isEqualTo(acknowledgedAs((Outcome.Done) responses.get(k)));
          }
        }
        assertThat(other.meta()).as("seed %d batch %d", seed, i).isEqualTo(requested.meta());
        assertThat(other.hash()).as("seed %d batch %d", seed, i).isEqualTo(requested.hash());
      }
      assertThat(rejected).isBetween(20, 400);
    }
  }

  private static Outcome acknowledgedAs(Outcome.Done done) {
    return new Outcome.Done(new Outcome.Acknowledged(done.result().header()));
  }

  @Test
  void apply_notAwaited_readsNoValues() {
    try (OneMember member = new OneMember(countingRecordReads(new InMemoryStorage()))) {
      for (int i = 0; i < 10; i++) {
        member.apply(new Command.Put((Op.Put) Op.put(key(i), large(), o -> o), 0));
      }
      Op all = Op.range(KeyRange.all());
      List<Command> commands =
          List.of(
              new Command.Txn(TxnRequest.when().then(all, Op.put("x", "y"), all), MIB, 0),
              new Command.Put(new Op.Put(key(3), key(3), PutOptions.DEFAULT.withPrevious()), 0),
              new Command.Delete(
                  new Op.Delete(KeyRange.all(), DeleteOptions.DEFAULT.withPrevious()), MIB));
      forgetCache(member);
      recordReads = 0;

      member.apply(commands, false);

      assertThat(recordReads).isZero();
      assertThat(member.store.revision()).isEqualTo(14);
    }
  }

  @Test
  void apply_awaited_readsValues() {
    try (OneMember member = new OneMember(countingRecordReads(new InMemoryStorage()))) {
      for (int i = 0; i < 10; i++) {
        member.apply(new Command.Put((Op.Put) Op.put(key(i), large(), o -> o), 0));
      }
      forgetCache(member);
      recordReads = 0;

      Outcome outcome =
          member.apply(
              new Command.Delete(
                  new Op.Delete(KeyRange.all(), DeleteOptions.DEFAULT.withPrevious()), MIB));

      assertThat(((DeleteResult) ((Outcome.Done) outcome).result()).previous()).hasSize(10);
      assertThat(recordReads).isEqualTo(10);
    }
  }

  /** A restore clears the cache, which would otherwise serve the values. */
  private void forgetCache(OneMember member) {
    Path copy = directory.resolve("copy");
    member.store.checkpoint(copy);
    member.store.restore(copy);
  }

  private static Bytes key(int i) {
    return Bytes.utf8("k" + i);
  }

  private static Bytes large() {
    return Bytes.of(new byte[4096]);
  }

  private OrderedStorage countingRecordReads(OrderedStorage storage) {
    return (OrderedStorage)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {OrderedStorage.class},
            (proxy, method, args) -> {
              Object result = invoke(storage, method, args);
              return result instanceof StorageSnapshot snapshot ? counting(snapshot) : result;
            });
  }

  private StorageSnapshot counting(StorageSnapshot snapshot) {
    return (StorageSnapshot)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {StorageSnapshot.class},
            (proxy, method, args) -> {
              if (method.getName().equals("get") && args[0] == Table.REVISIONS) {
                recordReads++;
              }
              return invoke(snapshot, method, args);
            });
  }

  private static Object invoke(Object target, java.lang.reflect.Method method, Object[] args)
      throws Throwable {
    try {
      return method.invoke(target, args);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
