package io.replistore.history.traffic;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads and writes single keys, with few enough operations per key for the linearizability search.
 */
final class RegisterClient extends Client {
  private final Registers registers;

  RegisterClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
    this.registers = traffic.shared(Registers.class, Registers::new);
  }

  /** The keys in use, and their last observed values. */
  static final class Registers {
    static final String PREFIX = "reg/";

    private static final int KEYS = 3;
    private static final int OPERATIONS_PER_KEY_MAX = 150;

    private final List<Bytes> keys = new ArrayList<>();
    private final Map<Bytes, Integer> operations = new ConcurrentHashMap<>();
    private final Map<Bytes, Bytes> seen = new ConcurrentHashMap<>();
    private int made;

    synchronized Bytes choose(Random random) {
      while (keys.size() < KEYS) {
        keys.add(Bytes.utf8(PREFIX + ++made));
      }
      Bytes key = keys.get(random.nextInt(KEYS));
      if (operations.merge(key, 1, Integer::sum) == OPERATIONS_PER_KEY_MAX) {
        keys.remove(key);
      }
      return key;
    }
  }

  @Override
  void step() {
    Bytes key = registers.choose(random());
    double dice = random().nextDouble();
    if (dice < 0.45) {
      query(new Op.Range(KeyRange.single(key), Ranges.DEFAULT)).ifPresent(this::learn);
    } else if (dice < 0.7) {
      Bytes value = Bytes.utf8(tag());
      PutOptions options = chance(0.5) ? PutOptions.DEFAULT.withPrevious() : PutOptions.DEFAULT;
      query(new Op.Put(key, value, options))
          .filter(Operation::isOk)
          .ifPresent(operation -> registers.seen.put(key, value));
    } else if (dice < 0.93) {
      putIfUnchanged(key);
    } else {
      query(
          new Op.Delete(
              KeyRange.single(key),
              chance(0.5) ? DeleteOptions.DEFAULT.withPrevious() : DeleteOptions.DEFAULT));
    }
  }

  private void putIfUnchanged(Bytes key) {
    Bytes value = Bytes.utf8(tag());
    Bytes expected = registers.seen.getOrDefault(key, Bytes.utf8("nothing"));
    query(
            TxnRequest.when(Compare.value(key).isEqualTo(expected))
                .then(Op.put(key, value))
                .orElse(Op.get(key)))
        .ifPresent(this::learn);
  }

  private void learn(Operation operation) {
    if (!operation.isOk()) {
      return;
    }
    Object result = operation.result();
    if (result instanceof TxnResult txn) {
      result = txn.results().get(0);
    }
    if (result instanceof RangeResult range && range.first() != null) {
      registers.seen.put(range.first().key(), range.first().value());
    }
  }
}
