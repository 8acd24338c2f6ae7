package io.replistore.history.traffic;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.TxnRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Transactions of all shapes: conditions that often hold, and operations of every kind, nested. */
final class TxnClient extends Client {
  /** Keys that transactions put. */
  static final String PUTS = "txn/";

  /** Keys that transactions delete. Putting and deleting the same key would be rejected. */
  static final String DELETES = "del/";

  static final int KEYS = 8;

  private final Seen seen;

  /** The most recently read entries. */
  static final class Seen {
    final Map<String, KeyValue> entries = new ConcurrentHashMap<>();
  }

  TxnClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
    this.seen = traffic.shared(Seen.class, Seen::new);
  }

  @Override
  void step() {
    double dice = random().nextDouble();
    if (dice < 0.2) {
      read((Op.Range) Op.range(KeyRange.prefix(PUTS)))
          .ifPresent(all -> all.forEach(e -> seen.entries.put(e.keyUtf8(), e)));
    } else if (dice < 0.3) {
      query(
          new Op.Put(
              Bytes.utf8(DELETES + random().nextInt(KEYS)),
              Bytes.utf8(tag()),
              PutOptions.DEFAULT.withPrevious()));
    } else if (dice < 0.4) {
      query(TxnRequest.when(compare()).then(range(), range()).orElse(range()));
    } else {
      query(
          new TxnRequest(
              compares(), ops(tag(), true, new HashSet<>()), ops(tag(), true, new HashSet<>())));
    }
  }

  private String key() {
    return PUTS + random().nextInt(KEYS);
  }

  private List<Compare> compares() {
    List<Compare> compares = new ArrayList<>();
    for (int i = random().nextInt(3); i > 0; i--) {
      compares.add(compare());
    }
    return compares;
  }

  private Compare compare() {
    String key = key();
    KeyValue known = seen.entries.get(key);
    KeyRange range = chance(0.1) ? KeyRange.closedOpen(key, PUTS + KEYS) : KeyRange.single(key);
    Compare.Operator operator =
        chance(0.6) ? Compare.Operator.EQUAL : oneOf(Compare.Operator.values());
    if (chance(0.2)) {
      return new Compare.OfValue(range, operator, known == null ? Bytes.empty() : known.value());
    }
    Compare.Target target = oneOf(Compare.Target.values());
    return new Compare.OfNumber(range, target, operator, known == null ? 0 : number(target, known));
  }

  private static long number(Compare.Target target, KeyValue entry) {
    return switch (target) {
      case VERSION -> entry.version();
      case CREATE_REVISION -> entry.createRevision().value();
      case MOD_REVISION -> entry.modRevision().value();
      case LEASE -> entry.lease().value();
    };
  }

  /** Operations that put none of the keys in {@code used}, and add the keys that they put to it. */
  private List<Op> ops(String tag, boolean outermost, Set<String> used) {
    List<Op> ops = new ArrayList<>();
    boolean deletes = false;
    for (int i = 1 + random().nextInt(3); i > 0; i--) {
      double dice = random().nextDouble();
      String key = key();
      if (dice < 0.45) {
        if (used.add(key)) {
          ops.add(put(key, tag));
        }
      } else if (dice < 0.65) {
        ops.add(delete());
        deletes = true;
      } else if (dice < 0.85 || !outermost) {
        ops.add(range());
      } else {
        ops.add(nested(tag, used));
      }
    }
    if (deletes) {
      // Lets the checks attribute these deletes to this transaction.
      String own = PUTS + "of-" + name() + (outermost ? "" : "-nested-" + used.size());
      used.add(own);
      ops.add(put(own, tag));
    }
    return ops;
  }

  private Op nested(String tag, Set<String> used) {
    return Op.nested(new TxnRequest(compares(), ops(tag, false, used), ops(tag, false, used)));
  }

  private Op put(String key, String tag) {
    PutOptions options = chance(0.5) ? PutOptions.DEFAULT.withPrevious() : PutOptions.DEFAULT;
    return new Op.Put(Bytes.utf8(key), Bytes.utf8(tag), options);
  }

  private Op delete() {
    int key = random().nextInt(KEYS);
    KeyRange range =
        chance(0.3)
            ? KeyRange.closedOpen(DELETES + key, DELETES + "a")
            : KeyRange.single(DELETES + key);
    DeleteOptions options =
        chance(0.5) ? DeleteOptions.DEFAULT.withPrevious() : DeleteOptions.DEFAULT;
    return new Op.Delete(range, options);
  }

  private Op range() {
    RangeOptions shape = Ranges.shape(random(), traffic().recorder().newestRevision());
    return new Op.Range(Ranges.any(random()), shape);
  }
}
