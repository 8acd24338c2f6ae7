package io.replistore.core.internal.store.mvcc.usage;

import io.replistore.api.KeyRange;
import io.replistore.api.admin.Usage;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.usage.Versions.Version;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.function.LongSupplier;

/** One measurement of quota usage. It reads a range in order, and samples what is too much. */
public final class UsageScan {
  /**
   * With 1x for the scan, 1x for the writes and 4x for the trie, at most 9 s; see {@link Effort}.
   */
  private static final long STEPS = 300_000;

  private final ReadView view;
  private final KeyRange keys;
  private final int prefixLength;
  private final Effort effort;
  private final LargestGroups groups = new LargestGroups();

  /** {@code nanos} is the clock, and may throw to abort the measurement. */
  public UsageScan(ReadView view, KeyRange keys, int prefixLength, LongSupplier nanos) {
    this.view = view;
    this.keys = keys;
    this.prefixLength = prefixLength;
    this.effort = new Effort(nanos);
  }

  public Usage run() {
    return run(STEPS);
  }

  Usage run(long steps) {
    try (Versions versions = new Versions(view, keys, prefixLength, effort)) {
      Amount read = Amount.ZERO;
      for (Version next = versions.next(); next != null; next = versions.next()) {
        if (effort.spent() > steps) {
          return sample(versions, next, read, steps);
        }
        read = read.plus(next.amount());
        groups.add(next.group(), next.amount());
      }
      return result(read, true);
    }
  }

  private Usage sample(Versions versions, Version first, Amount read, long steps) {
    WriteSample writes = new WriteSample(keys, effort);
    writes.collect(view, steps);
    try (StorageIterator descending =
        view.snapshot()
            .descendingIterator(
                Table.INDEX, first.position(), HistoryCodec.end(keys.endExclusive()))) {
      IndexTrie trie = new IndexTrie(versions, descending, effort);
      TrieSampler sampler = new TrieSampler(trie, writes, groups, effort);
      Amount rest = sampler.estimate(trie.root(first), 4 * steps);
      return result(read.plus(rest), sampler.isExact());
    }
  }

  private Usage result(Amount measured, boolean isExact) {
    StoreSize size = view.size();
    Amount total =
        keys.equals(KeyRange.all())
            ? new Amount(
                measured.keys(),
                (double) size.latestBytes(),
                (double) (size.liveBytes() - size.latestBytes()))
            : measured;
    return new Usage(
        total.toPart(keys.start().slice(0, prefixLength)), groups.parts(total), isExact);
  }
}
