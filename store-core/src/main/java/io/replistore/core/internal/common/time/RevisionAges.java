package io.replistore.core.internal.common.time;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.time.Ticker;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lower bounds for the ages of a store's revisions. Thread-safe.
 *
 * <p>Ages are measured with the monotonic clock only, and are exported as durations. An imported
 * age continues from its exported value, so the time in between is not counted. An age can
 * therefore be too low, which retains data longer, but no wall clock can make it too high.
 *
 * <p>Samples are thinned as they age, so a year takes about a thousand of them.
 */
public final class RevisionAges implements Ages {
  /** Thinning lowers an age by at most this fraction of it, or by 1 ms if that is more. */
  public static final int RESOLUTION = 32;

  private static final long GAP_NANOS_MIN = 1_000_000;
  private static final int SAMPLES_MIN = 64;
  private static final byte VERSION = 1;
  private static final int SAMPLE_BYTES = 2 * Long.BYTES;

  private final Ticker ticker;
  private final Runnable onUse;
  private final ReentrantLock lock = new ReentrantLock();

  // The oldest sample is first; both time and revision ascend.
  @GuardedBy("lock")
  private List<Sample> samples = new ArrayList<>();

  @GuardedBy("lock")
  private int thinAtSize = SAMPLES_MIN;

  /** {@code revision} existed at {@code nanos}. */
  private record Sample(long nanos, long revision) {}

  /** Creates an empty record that runs {@code onUse} at every query. */
  public RevisionAges(Ticker ticker, Runnable onUse) {
    this.ticker = ticker;
    this.onUse = onUse;
  }

  @Override
  public void record(long revision) {
    lock.lock();
    try {
      append(new Sample(ticker.nanos(), revision));
      if (samples.size() >= thinAtSize) {
        thin();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Forgets the revisions above {@code newest}, which a repair has discarded. */
  public void limitTo(long newest) {
    lock.lock();
    try {
      samples.removeIf(sample -> sample.revision > newest);
      append(new Sample(ticker.nanos(), newest));
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void append(Sample sample) {
    if (samples.isEmpty() || sample.revision > samples.getLast().revision) {
      samples.add(sample);
    }
  }

  /** Drops each sample whose revisions may as well be dated by the next one. */
  @GuardedBy("lock")
  private void thin() {
    long now = ticker.nanos();
    List<Sample> all = samples;
    List<Sample> kept = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      if (i == 0 || i == all.size() - 1 || isFar(kept.getLast(), all.get(i + 1), now)) {
        kept.add(all.get(i));
      }
    }
    samples = kept;
    thinAtSize = Math.max(SAMPLES_MIN, 2 * kept.size());
  }

  private static boolean isFar(Sample older, Sample newer, long now) {
    return newer.nanos - older.nanos > Math.max(GAP_NANOS_MIN, (now - newer.nanos) / RESOLUTION);
  }

  /**
   * The newest revision that is known to be at least {@code age} old; 0 if there is none. After a
   * {@link #merge}, this member may not have applied it yet.
   */
  @Override
  public long newestOlderThan(Duration age) {
    onUse.run();
    long ageNanos = Nanos.of(age);
    lock.lock();
    try {
      long now = ticker.nanos();
      long revision = 0;
      for (int i = 0; i < samples.size() && now - samples.get(i).nanos >= ageNanos; i++) {
        revision = samples.get(i).revision;
      }
      return revision;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Duration ageOf(long revision) {
    onUse.run();
    lock.lock();
    try {
      for (Sample sample : samples) {
        if (revision > 0 && sample.revision >= revision) {
          return Duration.ofNanos(ticker.nanos() - sample.nanos);
        }
      }
      return Duration.ZERO;
    } finally {
      lock.unlock();
    }
  }

  /** The newest revision whose age is known; 0 if there is none. */
  public long newest() {
    lock.lock();
    try {
      return samples.isEmpty() ? 0 : samples.getLast().revision;
    } finally {
      lock.unlock();
    }
  }

  /** The ages as of now: {@code version(1)}, then {@code ageNanos(8) revision(8)} per sample. */
  public byte[] export() {
    return export(-1, Integer.MAX_VALUE);
  }

  /**
   * A page of {@link #export()}: the first {@code limit} samples above the revision {@code after}.
   */
  public byte[] export(long after, int limit) {
    lock.lock();
    try {
      thin();
      long now = ticker.nanos();
      List<Sample> page =
          samples.stream().filter(sample -> sample.revision > after).limit(limit).toList();
      ByteBuffer out = ByteBuffer.allocate(1 + page.size() * SAMPLE_BYTES).put(VERSION);
      page.forEach(sample -> out.putLong(now - sample.nanos).putLong(sample.revision));
      return out.array();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Adds what an earlier run or another member of the same cluster has exported; the higher age
   * wins. Ignores an unknown format, which can only delay compaction.
   */
  public void merge(byte[] exported) {
    if (exported.length % SAMPLE_BYTES != 1 || exported[0] != VERSION) {
      return;
    }
    lock.lock();
    try {
      long now = ticker.nanos();
      List<Sample> all = new ArrayList<>(samples);
      for (ByteBuffer in = ByteBuffer.wrap(exported).position(1); in.hasRemaining(); ) {
        all.add(new Sample(now - Math.max(0, in.getLong()), in.getLong()));
      }
      all.sort(Comparator.comparingLong(sample -> sample.nanos - now));
      samples = new ArrayList<>();
      all.forEach(this::append);
      thin();
    } finally {
      lock.unlock();
    }
  }
}
