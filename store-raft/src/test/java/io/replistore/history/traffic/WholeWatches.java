package io.replistore.history.traffic;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.api.watch.WatchOptions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A watch of all keys at each member, from the first revision on. It goes on where it was when a
 * member is opened again; where that is compacted, it begins with what is left.
 */
public final class WholeWatches {
  private static final Duration PROGRESS = Duration.ofMillis(100);

  private final Recorder recorder;
  private final Duration progress;
  private final Map<String, OpenWatch> watches = new ConcurrentHashMap<>();

  /** Without a watch yet. */
  public WholeWatches(Recorder recorder) {
    this(recorder, PROGRESS);
  }

  /** With another interval between progress notifications. */
  public WholeWatches(Recorder recorder, Duration progress) {
    this.recorder = recorder;
    this.progress = progress;
  }

  /** A member was opened. */
  public void opened(Endpoint endpoint) {
    OpenWatch before = watches.get(endpoint.incarnation().member());
    open(
        endpoint, before == null ? Revision.of(recorder.origin().revision()) : before.resumeFrom());
  }

  private void open(Endpoint endpoint, Revision from) {
    WatchOptions options = WatchOptions.DEFAULT.from(from).withPrevious().progressEvery(progress);
    watches.put(endpoint.incarnation().member(), recorder.watch(endpoint, KeyRange.all(), options));
  }

  /** Begins anew where a watch was told that it had come too late. */
  public void refresh() {
    for (OpenWatch watch : watches.values()) {
      try {
        watch.compacted().ifPresent(revision -> open(watch.endpoint(), revision));
      } catch (StoreException e) {
        // The member is gone, and gets a new watch when it is opened again.
      }
    }
  }

  /** Up to which revision the log has been noted down, by one member at least. */
  long covered() {
    return watches.values().stream().mapToLong(OpenWatch::covered).max().orElse(0);
  }
}
