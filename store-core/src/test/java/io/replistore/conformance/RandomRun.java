package io.replistore.conformance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchOptions;
import io.replistore.conformance.Request.Outcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;

/**
 * Sends one random sequence of requests to a store and to the model, and compares all responses.
 */
final class RandomRun implements AutoCloseable {
  private static final int CONTEXT_REQUESTS = 10;
  private static final int WATCHERS_MAX = 5;

  private final long seed;
  private final StoreLimits limits;
  private final RandomRequests random;
  private final ModelStore model;
  private final Deque<String> before = new ArrayDeque<>();
  private OpenWatchers expected;
  private OpenWatchers actual;
  private final Optional<Runnable> changeOutside;
  private long compactRevision = -1;
  private long label;
  private int step;

  RandomRun(long seed, StoreLimits limits, StoreUnderTest store) {
    this(seed, limits, store, Optional.empty());
  }

  /**
   * A run in a namespace.
   *
   * @param changeOutside creates one revision that is invisible in the namespace
   */
  RandomRun(long seed, StoreLimits limits, StoreUnderTest store, Optional<Runnable> changeOutside) {
    this.seed = seed;
    this.limits = limits;
    this.random = new RandomRequests(new Random(seed));
    this.model = new ModelStore(limits);
    this.expected = new OpenWatchers(model);
    this.actual = new OpenWatchers(store);
    this.changeOutside = changeOutside;
  }

  /** Sends {@code count} requests, then compares the entire readable state. */
  void run(int count) {
    for (int i = 0; i < count; i++) {
      changeOutside.ifPresent(this::changeOccasionally);
      compare(next());
      random.follow(revision());
    }
    compare(sync());
    compare(audit());
  }

  private void changeOccasionally(Runnable outside) {
    if (random.chance(20)) {
      outside.run();
      model.skipRevision();
      random.follow(revision());
    }
  }

  /** Closes the current store and continues with the one that {@code reopening} returns. */
  void reopen(Supplier<StoreUnderTest> reopening) {
    compare(sync());
    actual.store().close();
    actual.awaitClosed();
    actual = actual.resume(reopening.get(), revision());
    OpenWatchers left = expected;
    expected = left.resume(model, revision());
    left.close();
    compare(audit());
  }

  @Override
  public void close() {
    actual.store().close();
    actual.awaitClosed();
  }

  private long revision() {
    return model.revision().value();
  }

  private void compare(Request request) {
    step++;
    Outcome wanted = request.madeOf(expected);
    Outcome got = outcome(request);
    if (!got.isSame(wanted) && !isOtherFault(request, wanted, got)) {
      throw new AssertionError(report(request.text(), wanted, got.toString()));
    }
    before.add(request.text());
    if (before.size() > CONTEXT_REQUESTS) {
      before.remove();
    }
  }

  private Outcome outcome(Request request) {
    try {
      return request.madeOf(actual);
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(report(request.text(), null, e.toString()), e);
    }
  }

  private boolean isOtherFault(Request request, Outcome wanted, Outcome got) {
    if (wanted.error() == null || got.error() == null || request.asTxn() == null) {
      return false;
    }
    FaultProbe probe = new FaultProbe(model, revision(), compactRevision, limits.txnOpsMax());
    return probe.faults(request.asTxn()).stream()
        .anyMatch(fault -> FaultProbe.isSame(fault, got.error()));
  }

  private String report(String text, Object wanted, String got) {
    return "seed %d, step %d: %s%nexpected: %s%nactual:   %s%nbefore it:%n  %s"
        .formatted(seed, step, text, wanted, got, String.join("\n  ", before));
  }

  private Request next() {
    int dice = random.below(100);
    if (dice < 30) {
      return Request.of(random.put());
    } else if (dice < 50) {
      return Request.of(new Op.Range(random.range(), random.rangeOptions()));
    } else if (dice < 58) {
      return Request.of(new Op.Delete(random.range(), random.deleteOptions()));
    } else if (dice < 76) {
      return Request.of(random.txn());
    } else if (dice < 88) {
      return lease();
    } else if (dice < 90) {
      return compact();
    }
    return watch();
  }

  private Request lease() {
    LeaseId id = random.lease();
    Duration ttl = random.ttl();
    return switch (random.below(6)) {
      case 0, 1 ->
          Request.ofStore("grant " + id + " " + ttl, s -> ResponseWriter.lease(s.grant(id, ttl)));
      case 2 -> Request.ofStore("revoke " + id, s -> ResponseWriter.plain(s.revoke(id)));
      case 3 -> Request.ofStore("keepAlive " + id, s -> ResponseWriter.lease(s.keepAlive(id)));
      case 4 ->
          Request.ofStore(
              "timeToLive " + id, s -> ResponseWriter.leaseStatus(s.timeToLive(id), true));
      default -> Request.ofStore("list leases", s -> ResponseWriter.leaseList(s.leases()));
    };
  }

  /** Syncs first, so that a lagging watcher is not hit by the compaction. */
  private Request compact() {
    compare(sync());
    Revision revision = random.revision();
    return Request.ofStore(
        "compact " + revision,
        store -> {
          ObjectNode response = ResponseWriter.plain(store.compact(revision));
          compactRevision = revision.value();
          return response;
        });
  }

  private Request watch() {
    List<Long> open = expected.labels();
    if (random.chance(50)) {
      return sync();
    } else if (open.size() > random.below(WATCHERS_MAX)) {
      return cancel(open.get(random.below(open.size())));
    }
    KeyRange range = random.range();
    WatchOptions options = random.watchOptions();
    long opened = ++label;
    return Request.ofWatchers(
        "watch " + opened + " of " + range + " " + options,
        watchers -> {
          watchers.open(opened, range, options, revision());
          return JsonNodeFactory.instance.textNode("open");
        });
  }

  private Request cancel(long closed) {
    return Request.ofWatchers(
        "cancel watch " + closed,
        watchers -> {
          watchers.cancel(closed, revision());
          return JsonNodeFactory.instance.textNode("closed");
        });
  }

  private Request sync() {
    return Request.ofWatchers("sync", watchers -> watchers.read(revision()));
  }

  /** Compares all entries at every readable revision, and all leases with their keys. */
  private Request audit() {
    return Request.ofStore(
        "audit",
        store -> {
          ArrayNode responses = JsonNodeFactory.instance.arrayNode();
          for (long r = Math.max(1, compactRevision); r <= revision(); r++) {
            RangeOptions options = RangeOptions.DEFAULT.atRevision(Revision.of(r));
            responses.add(ResponseWriter.range(store.range(KeyRange.all(), options)));
          }
          for (LeaseId id : store.leases().leases()) {
            responses.add(ResponseWriter.leaseStatus(store.timeToLive(id), true));
          }
          return responses;
        });
  }
}
