package io.replistore.simulation;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchOptions;
import io.replistore.conformance.RandomRequests;
import io.replistore.conformance.TxnShape;
import io.replistore.core.internal.store.command.Command;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Generates application commands. */
final class SimulatedRequests {
  /** All keys used in a run. */
  static final List<Bytes> KEYS = RandomRequests.KEYS;

  private static final int LEASES_MANY = 5;
  private static final long RESPONSE_BYTES_MAX = 1 << 30;

  private final Random random;
  private final RandomRequests requests;
  private final Truth truth;
  private final int compactPercent;
  private final int longLeasePercent;

  SimulatedRequests(Random random, Truth truth) {
    this.random = random;
    this.requests = new RandomRequests(random);
    this.truth = truth;
    this.compactPercent = 1 + random.nextInt(8);
    this.longLeasePercent = random.nextInt(100);
  }

  /** A readable, compacted or future revision. */
  long revision() {
    requests.follow(truth.revision());
    return requests.revision().value();
  }

  /** A lease that may exist. */
  LeaseId lease() {
    return requests.lease();
  }

  KeyRange watchedRange() {
    KeyRange range = requests.range();
    return random.nextBoolean() || range.isEmpty() ? KeyRange.all() : range;
  }

  WatchOptions watchOptions() {
    requests.follow(truth.revision());
    WatchOptions options = requests.watchOptions();
    return random.nextInt(4) == 0
        ? options.progressEvery(Duration.ofMillis(100 + random.nextInt(5_000)))
        : options;
  }

  Command next() {
    requests.follow(truth.revision());
    if (random.nextInt(100) < compactPercent) {
      return new Command.Compact(requests.revision().value());
    }
    int dice = random.nextInt(100);
    if (dice < 45) {
      return new Command.Put(requests.put(), 0);
    } else if (dice < 57) {
      return new Command.Delete(
          new Op.Delete(requests.range(), requests.deleteOptions()), RESPONSE_BYTES_MAX);
    } else if (dice < 77) {
      return txn();
    } else if (dice < 95 || truth.leases().size() < LEASES_MANY) {
      return new Command.LeaseGrant(requests.lease(), ttl().toMillis(), 0, random.nextInt(3) == 0);
    }
    return new Command.LeaseRevoke(requests.lease());
  }

  /** A command that passes the validation done before proposing. */
  private Command txn() {
    TxnRequest request = requests.txn();
    while (!TxnShape.keysChangedTwice(request).isEmpty()) {
      request = requests.txn();
    }
    return new Command.Txn(request, RESPONSE_BYTES_MAX, 0);
  }

  /** Some leases expire soon; others are long enough to be checkpointed. */
  private Duration ttl() {
    if (random.nextInt(100) < longLeasePercent) {
      return Duration.ofMinutes(6 + random.nextInt(30));
    }
    int longestMillis = random.nextBoolean() ? 3_000 : 60_000;
    return Duration.ofMillis(1 + random.nextInt(longestMillis));
  }
}
