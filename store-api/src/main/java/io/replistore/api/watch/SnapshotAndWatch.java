package io.replistore.api.watch;

import io.replistore.api.kv.RangeResult;

/**
 * The content of a range at one revision, and a watcher that reports all changes after it.
 *
 * @param snapshot all keys of the range
 * @param watcher the watcher, whose first event is the first change after the revision of {@code
 *     snapshot}
 */
public record SnapshotAndWatch(RangeResult snapshot, Watcher watcher) {}
