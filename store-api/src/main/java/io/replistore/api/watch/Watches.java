package io.replistore.api.watch;

import io.replistore.api.KeyRange;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewOptions;
import java.util.function.UnaryOperator;

/**
 * Registers watchers, which report changes of keys. A watcher is served by this member from its own
 * data, so there is no connection that could be lost; a client resumes its watchers by itself. A
 * watcher reports a change when this member has applied it, which may be before or after the writer
 * receives its response.
 *
 * <p>The guarantees are those of etcd v3: events are ordered by revision; no event is delivered
 * twice; all events of a revision are delivered together; no event is missing in between; a watch
 * can be resumed at any revision that was not compacted; and progress signals report up to which
 * revision all events were delivered. They also hold when this member is restarted, or installs a
 * snapshot of another member.
 *
 * <pre>{@code
 * try (Watcher watcher = store.watch().prefix("/config/", signal -> ...)) { ... }
 * }</pre>
 */
public interface Watches {
  /**
   * Watches {@code range}. On a member, this does not block, and needs no quorum. The listener may
   * be called before this returns. If the start in the options is already compacted, this does not
   * throw; instead, the first and last signal of the watcher is {@link WatchSignal.Compacted}. The
   * same holds while this member repairs itself; the signal then comes when the repair has ended.
   *
   * <p>On a client, a watch without a start first reads the current revision, and waits up to 2 s
   * for it. If no server responds, the watch starts after the highest revision that the client has
   * seen, or after the first one that it sees. A watch with a start never blocks.
   *
   * @throws InvalidRangeException if {@code range} is empty
   * @throws OverloadedException if this member already has {@link
   *     io.replistore.api.StoreLimits#watchersMax()} watchers
   * @throws StoreClosedException if the store is closed
   */
  Watcher watch(KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener);

  /**
   * Watches {@code range} from now on; see {@link #watch(KeyRange, UnaryOperator, WatchListener)}.
   */
  default Watcher watch(KeyRange range, WatchListener listener) {
    return watch(range, o -> o, listener);
  }

  /** Watches one key from now on; see {@link #watch(KeyRange, UnaryOperator, WatchListener)}. */
  default Watcher key(String key, WatchListener listener) {
    return watch(KeyRange.single(key), o -> o, listener);
  }

  /** Watches one key; see {@link #watch(KeyRange, UnaryOperator, WatchListener)}. */
  default Watcher key(String key, UnaryOperator<WatchOptions> options, WatchListener listener) {
    return watch(KeyRange.single(key), options, listener);
  }

  /**
   * Watches all keys with a prefix from now on; see {@link #watch(KeyRange, UnaryOperator,
   * WatchListener)}.
   */
  default Watcher prefix(String prefix, WatchListener listener) {
    return watch(KeyRange.prefix(prefix), o -> o, listener);
  }

  /** Watches all keys with a prefix; see {@link #watch(KeyRange, UnaryOperator, WatchListener)}. */
  default Watcher prefix(
      String prefix, UnaryOperator<WatchOptions> options, WatchListener listener) {
    return watch(KeyRange.prefix(prefix), options, listener);
  }

  /**
   * Watches {@code range} for a thread that pulls the signals. Registers the watch, and throws, as
   * {@link #watch(KeyRange, UnaryOperator, WatchListener)} does. The caller must close the source.
   */
  WatchSource<WatchSignal> pull(KeyRange range, UnaryOperator<WatchOptions> options);

  /** Watches {@code range} from now on; see {@link #pull(KeyRange, UnaryOperator)}. */
  default WatchSource<WatchSignal> pull(KeyRange range) {
    return pull(range, o -> o);
  }

  /**
   * Reads {@code range} linearizably, and watches it from the next revision on, so that no change
   * is missed in between. Blocks for the read, at most for the store's request timeout. The start
   * in {@code options} is ignored. The whole result is held in memory. The listener may be called
   * before this returns.
   *
   * @throws InvalidRangeException if {@code range} is empty
   * @throws ResponseTooLargeException if the content of the range is larger than {@link
   *     io.replistore.api.StoreLimits#responseBytesMax()}; nothing is watched then
   * @throws UnavailableException if the range could not be read; nothing is watched then
   * @throws StoreClosedException if the store is closed
   */
  SnapshotAndWatch snapshotAndWatch(
      KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener);

  /**
   * Works like {@link #snapshotAndWatch(KeyRange, UnaryOperator, WatchListener)} with default
   * options.
   */
  default SnapshotAndWatch snapshotAndWatch(KeyRange range, WatchListener listener) {
    return snapshotAndWatch(range, o -> o, listener);
  }

  /**
   * Creates an in-memory copy of {@code range} that follows all changes. Does not block: the view
   * loads its content in the background, and a read waits for that load. The caller must close the
   * view.
   *
   * @throws InvalidRangeException if {@code range} is empty
   * @throws StoreClosedException if the store is closed
   */
  LiveView view(KeyRange range, UnaryOperator<ViewOptions> options);

  /** Works like {@link #view(KeyRange, UnaryOperator)}, with the default limits. */
  default LiveView view(KeyRange range) {
    return view(range, o -> o);
  }
}
