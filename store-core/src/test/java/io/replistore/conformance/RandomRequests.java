package io.replistore.conformance;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchOptions;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Generates parts of requests. Keys, values, leases and revisions come from small sets, so that
 * requests interact and some of them miss.
 */
public final class RandomRequests {
  /** All keys used in a run. */
  public static final List<Bytes> KEYS =
      List.of(
          Bytes.of((byte) 0),
          Bytes.utf8("a"),
          Bytes.utf8("a/1"),
          Bytes.utf8("a/2"),
          Bytes.utf8("a/3"),
          Bytes.utf8("a0"),
          Bytes.utf8("ab"),
          Bytes.utf8("b/1"),
          Bytes.utf8("b/2"),
          Bytes.of((byte) 'b', (byte) 0xff),
          Bytes.of((byte) 0xff),
          Bytes.of((byte) 0xff, (byte) 0xff));

  private static final int LEASE_MAX = 6;
  private static final int NESTING_MAX = 2;

  private final Random random;
  private long revision = 1;

  public RandomRequests(Random random) {
    this.random = random;
  }

  /** The revision around which revisions are drawn. */
  public void follow(long current) {
    revision = current;
  }

  public boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  public int below(int bound) {
    return random.nextInt(bound);
  }

  private <T> T any(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  /** Picks one of {@code parts}, and generates only that one. */
  private <T> T oneOf(List<Supplier<T>> parts) {
    return any(parts).get();
  }

  public Bytes key() {
    return any(KEYS);
  }

  private Bytes value() {
    return oneOf(
        List.of(
            Bytes::empty,
            () -> Bytes.of((byte) random.nextInt(256)),
            () -> Bytes.utf8("value-" + random.nextInt(4)),
            // Values up to 1 KiB are also stored in the index; larger ones only in their record.
            () -> Bytes.of(new byte[1024 + random.nextInt(2)])));
  }

  public KeyRange range() {
    if (chance(40)) {
      return KeyRange.single(key());
    }
    return oneOf(
        List.of(
            KeyRange::all,
            KeyRange::none,
            () -> KeyRange.atLeast(key()),
            () -> KeyRange.prefix(key()),
            () -> KeyRange.prefix("a/"),
            this::interval));
  }

  private KeyRange interval() {
    Bytes from = key();
    Bytes to = key();
    return from.compareTo(to) < 0 ? KeyRange.closedOpen(from, to) : KeyRange.single(from);
  }

  /** Usually slightly below the current revision, occasionally above it. */
  public Revision revision() {
    return Revision.of(Math.max(1, revision + 2 - random.nextInt(20)));
  }

  public LeaseId lease() {
    return LeaseId.of(random.nextInt(LEASE_MAX) - 1 == 0 ? -7 : 1 + random.nextInt(LEASE_MAX));
  }

  /** Long enough that no lease expires. Not always whole seconds. */
  Duration ttl() {
    return Duration.ofMillis(1_000_000 + random.nextInt(5_000));
  }

  PutOptions putOptions() {
    PutOptions options = PutOptions.DEFAULT;
    if (chance(30)) {
      options = options.lease(lease());
    } else if (chance(15)) {
      options = options.keepLease();
    }
    return chance(40) ? options.withPrevious() : options;
  }

  public DeleteOptions deleteOptions() {
    return chance(50) ? DeleteOptions.DEFAULT.withPrevious() : DeleteOptions.DEFAULT;
  }

  public RangeOptions rangeOptions() {
    RangeOptions options = RangeOptions.DEFAULT;
    if (chance(30)) {
      options = options.atRevision(revision());
    }
    if (chance(30)) {
      options = options.limit(1 + random.nextInt(5));
    }
    if (chance(40)) {
      options = options.sort(new Sort(any(List.of(Sort.Target.values())), random.nextBoolean()));
    }
    if (chance(20)) {
      options = filtered(options);
    }
    return chance(70) ? options : chance(50) ? options.keysOnly() : options.countOnly();
  }

  private RangeOptions filtered(RangeOptions options) {
    return oneOf(
        List.of(
            () -> options.minModRevision(revision()),
            () -> options.maxModRevision(revision()),
            () -> options.minCreateRevision(revision()).maxModRevision(revision()),
            () -> options.maxCreateRevision(revision())));
  }

  public Op.Put put() {
    return new Op.Put(key(), chance(15) ? null : value(), putOptions());
  }

  public TxnRequest txn() {
    return txn(NESTING_MAX);
  }

  private TxnRequest txn(int nesting) {
    return new TxnRequest(
        IntStream.range(0, below(3)).mapToObj(i -> compare()).toList(), ops(nesting), ops(nesting));
  }

  private List<Op> ops(int nesting) {
    return IntStream.range(0, below(5)).mapToObj(i -> op(nesting)).toList();
  }

  private Op op(int nesting) {
    int dice = below(10);
    if (dice < 4) {
      return put();
    } else if (dice < 7) {
      return new Op.Range(range(), rangeOptions());
    } else if (dice < 9 || nesting == 0) {
      return new Op.Delete(chance(70) ? KeyRange.single(key()) : range(), deleteOptions());
    }
    return new Op.Nested(txn(nesting - 1));
  }

  private Compare compare() {
    Compare.Operator operator = any(List.of(Compare.Operator.values()));
    if (chance(25)) {
      return new Compare.OfValue(range(), operator, value());
    }
    Compare.Target target = any(List.of(Compare.Target.values()));
    long operand =
        switch (target) {
          case VERSION -> below(4);
          case LEASE -> chance(50) ? 0 : lease().value();
          case CREATE_REVISION, MOD_REVISION -> chance(30) ? 0 : revision().value();
        };
    return new Compare.OfNumber(range(), target, operator, operand);
  }

  public WatchOptions watchOptions() {
    WatchOptions options = WatchOptions.DEFAULT;
    if (chance(60)) {
      options = options.from(revision());
    }
    if (chance(50)) {
      options = options.withPrevious();
    }
    return chance(75) ? options : chance(50) ? options.withoutPuts() : options.withoutDeletes();
  }
}
