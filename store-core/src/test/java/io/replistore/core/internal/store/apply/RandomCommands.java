package io.replistore.core.internal.store.apply;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.command.Command;
import java.time.Duration;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Generates commands of all kinds on few keys and leases. Many of them are rejected. */
final class RandomCommands {
  private static final int KEYS = 12;
  private static final int LEASES = 3;
  private static final long RESPONSE_BYTES_MAX = 20_000;

  private final Random random;
  private final long quotaBytes;

  RandomCommands(long seed, long quotaBytes) {
    this.random = new Random(seed);
    this.quotaBytes = quotaBytes;
  }

  /** The next command for a store at {@code revision}. */
  Command next(long revision) {
    return switch (random.nextInt(16)) {
      case 0 -> new Command.Compact(Math.max(0, revision - random.nextInt(12)));
      case 1 -> new Command.LeaseGrant(lease(), 1_000, quotaBytes);
      case 2 -> new Command.LeaseRevoke(lease());
      case 3, 4 -> new Command.Delete((Op.Delete) delete(), RESPONSE_BYTES_MAX);
      case 5, 6, 7, 8 -> new Command.Txn(txn(revision, 2), RESPONSE_BYTES_MAX, quotaBytes);
      default -> new Command.Put((Op.Put) put(key()), quotaBytes);
    };
  }

  private LeaseId lease() {
    return LeaseId.of(1 + random.nextInt(LEASES));
  }

  private int key() {
    return random.nextInt(KEYS);
  }

  private static Bytes name(int key) {
    return Bytes.utf8("k" + (char) ('a' + key));
  }

  private KeyRange range() {
    int from = key();
    return switch (random.nextInt(3)) {
      case 0 -> KeyRange.single(name(from));
      case 1 -> KeyRange.closedOpen(name(from), name(from + 1 + random.nextInt(4)));
      default -> KeyRange.all();
    };
  }

  private Op put(int key) {
    PutOptions options = PutOptions.DEFAULT;
    if (random.nextInt(3) == 0) {
      options = options.lease(lease());
    } else if (random.nextInt(8) == 0) {
      options = options.keepLease();
    } else if (random.nextInt(6) == 0) {
      options = options.ttl(Duration.ofSeconds(5));
    }
    if (random.nextInt(3) == 0) {
      options = options.withPrevious();
    }
    @Nullable Bytes value = random.nextInt(8) == 0 ? null : value();
    return new Op.Put(name(key), value, options);
  }

  /** Half of the values are too long to be stored in the index. */
  private Bytes value() {
    byte[] value =
        new byte[random.nextBoolean() ? random.nextInt(30) : 1000 + random.nextInt(3000)];
    random.nextBytes(value);
    return Bytes.of(value);
  }

  private Op delete() {
    DeleteOptions options =
        random.nextBoolean() ? DeleteOptions.DEFAULT : DeleteOptions.DEFAULT.withPrevious();
    return new Op.Delete(range(), options);
  }

  /**
   * Puts keys from the first half and deletes keys from the second, so that no key changes twice.
   */
  private TxnRequest txn(long revision, int depth) {
    TxnRequest request = TxnRequest.when(compare());
    return request.then(ops(revision, depth)).orElse(ops(revision, depth));
  }

  private Compare compare() {
    return Compare.version(name(key())).isGreaterThan(random.nextInt(3));
  }

  private Op[] ops(long revision, int depth) {
    Op[] ops = new Op[1 + random.nextInt(4)];
    int key = key();
    for (int i = 0; i < ops.length; i++) {
      ops[i] =
          switch (random.nextInt(6)) {
            case 0, 1 -> put(key++ % KEYS);
            case 2 -> Op.range(range(), o -> o.limit(1 + random.nextInt(5)));
            case 3 -> Op.range(range(), o -> o.sort(Sort.descending(Sort.Target.MOD_REVISION)));
            case 4 -> Op.range(range(), o -> o.atRevision(past(revision)));
            default -> depth > 1 ? Op.nested(nested(revision)) : Op.get(name(key()));
          };
    }
    return ops;
  }

  private TxnRequest nested(long revision) {
    return TxnRequest.when(compare())
        .then(Op.range(range()), Op.range(range(), o -> o.keysOnly()))
        .orElse(Op.range(range(), o -> o.atRevision(past(revision))));
  }

  private Revision past(long revision) {
    return Revision.of(Math.max(0, revision - random.nextInt(8)));
  }
}
