package io.replistore.history.traffic;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import java.util.Random;

/** Random key ranges and read options. */
final class Ranges {
  static final RangeOptions DEFAULT = RangeOptions.DEFAULT;

  private static final String[] PREFIXES = {
    RegisterClient.Registers.PREFIX, TxnClient.PUTS, TxnClient.DELETES, "append/", "bank/", "lease/"
  };

  private Ranges() {}

  static KeyRange any(Random random) {
    double dice = random.nextDouble();
    if (dice < 0.55) {
      return KeyRange.prefix(PREFIXES[random.nextInt(PREFIXES.length)]);
    }
    if (dice < 0.7) {
      return KeyRange.all();
    }
    if (dice < 0.8) {
      return KeyRange.closedOpen(TxnClient.PUTS + "2", TxnClient.PUTS + "6");
    }
    if (dice < 0.85) {
      return KeyRange.atLeast(TxnClient.PUTS + "4");
    }
    return KeyRange.single(TxnClient.PUTS + random.nextInt(TxnClient.KEYS));
  }

  /** Random limit and sort options. */
  static RangeOptions shape(Random random, long newest) {
    RangeOptions options = DEFAULT;
    if (random.nextDouble() < 0.3) {
      options = options.limit(1 + random.nextInt(10));
    }
    if (random.nextDouble() < 0.2) {
      Sort.Target[] targets = Sort.Target.values();
      options =
          options.sort(new Sort(targets[random.nextInt(targets.length)], random.nextBoolean()));
    }
    if (random.nextDouble() < 0.1) {
      Revision some = Revision.of(1 + (long) (random.nextDouble() * newest));
      options =
          random.nextBoolean() ? options.minModRevision(some) : options.maxCreateRevision(some);
    }
    double dice = random.nextDouble();
    return dice < 0.1 ? options.countOnly() : dice < 0.2 ? options.keysOnly() : options;
  }
}
