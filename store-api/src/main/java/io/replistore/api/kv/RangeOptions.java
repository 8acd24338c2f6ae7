package io.replistore.api.kv;

import io.replistore.api.Revision;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Options for a range read: which entries to return, in which order, and which of their fields.
 *
 * <pre>{@code
 * store.kv().range(KeyRange.prefix("/jobs/"), o -> o.limit(100).keysOnly());
 * }</pre>
 *
 * <p>Entries that the filter excludes do not count toward the limit.
 *
 * @param read the consistency, revision and timeout of the read
 * @param sort the order of the entries; the limit applies after sorting
 * @param limit the maximum number of entries; positive, or {@link #UNLIMITED}
 * @param filter bounds on the revisions of the entries; it does not affect {@link
 *     RangeResult#count()}
 * @param projection which part of each entry to return
 */
public record RangeOptions(
    GetOptions read, Sort sort, long limit, RevisionFilter filter, Projection projection) {

  /** Which part of each entry is returned. */
  public enum Projection {
    /** The whole entry. */
    FULL,
    /** Everything but the value. */
    KEYS_ONLY,
    /** Nothing; only the number of keys is returned. */
    COUNT_ONLY
  }

  /** The limit that allows any number of entries. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** By default, a read is linearizable and returns the whole range, in key order. */
  public static final RangeOptions DEFAULT =
      new RangeOptions(
          GetOptions.DEFAULT, Sort.BY_KEY, UNLIMITED, RevisionFilter.NONE, Projection.FULL);

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if {@code limit} is not positive
   */
  public RangeOptions {
    Objects.requireNonNull(read, "read");
    Objects.requireNonNull(sort, "sort");
    Objects.requireNonNull(filter, "filter");
    Objects.requireNonNull(projection, "projection");
    if (limit < 1) {
      throw new InvalidArgumentException("limit", Long.toString(limit), "must be at least 1");
    }
  }

  private RangeOptions with(GetOptions changed) {
    return new RangeOptions(changed, sort, limit, filter, projection);
  }

  private RangeOptions with(RevisionFilter changed) {
    return new RangeOptions(read, sort, limit, changed, projection);
  }

  /** Reads locally; see {@link ReadConsistency#SERIALIZABLE}. */
  public RangeOptions serializable() {
    return with(read.serializable());
  }

  /** Reads the store as it was at {@code revision}; see {@link GetOptions#atRevision(Revision)}. */
  public RangeOptions atRevision(Revision revision) {
    return with(read.atRevision(revision));
  }

  /**
   * Waits until this member has applied {@code revision}; see {@link
   * GetOptions#notOlderThan(Revision)}.
   */
  public RangeOptions notOlderThan(Revision revision) {
    return with(read.notOlderThan(revision));
  }

  /**
   * Sets the timeout of this request.
   *
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public RangeOptions timeout(Duration timeout) {
    return with(read.timeout(timeout));
  }

  /**
   * Makes the read return the entries in this order.
   *
   * <p>Ties are in key order. A descending sort by key reads backwards, so with a limit of 1 it
   * finds the last key of a range; the first such call also counts the range. Sorting by any other
   * field scans the whole range, but holds only {@code limit} entries.
   */
  public RangeOptions sort(Sort changed) {
    return new RangeOptions(read, changed, limit, filter, projection);
  }

  /**
   * Makes the read return at most {@code entries} entries.
   *
   * @throws InvalidArgumentException if {@code entries} is not positive
   */
  public RangeOptions limit(long entries) {
    return new RangeOptions(read, sort, entries, filter, projection);
  }

  /** Excludes entries that were last modified before {@code revision}. */
  public RangeOptions minModRevision(Revision revision) {
    return with(
        new RevisionFilter(
            Optional.of(revision), filter.maxMod(), filter.minCreate(), filter.maxCreate()));
  }

  /** Excludes entries that were last modified after {@code revision}. */
  public RangeOptions maxModRevision(Revision revision) {
    return with(
        new RevisionFilter(
            filter.minMod(), Optional.of(revision), filter.minCreate(), filter.maxCreate()));
  }

  /** Excludes entries that were created before {@code revision}. */
  public RangeOptions minCreateRevision(Revision revision) {
    return with(
        new RevisionFilter(
            filter.minMod(), filter.maxMod(), Optional.of(revision), filter.maxCreate()));
  }

  /** Excludes entries that were created after {@code revision}. */
  public RangeOptions maxCreateRevision(Revision revision) {
    return with(
        new RevisionFilter(
            filter.minMod(), filter.maxMod(), filter.minCreate(), Optional.of(revision)));
  }

  /** Makes the read return the entries without their values. */
  public RangeOptions keysOnly() {
    return new RangeOptions(read, sort, limit, filter, Projection.KEYS_ONLY);
  }

  /** Makes the read return only the number of keys in the range. */
  public RangeOptions countOnly() {
    return new RangeOptions(read, sort, limit, filter, Projection.COUNT_ONLY);
  }
}
