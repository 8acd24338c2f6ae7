package io.replistore.history.traffic;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.api.watch.WatchOptions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A watch of all keys on each member, from the first revision. It resumes when a member is
 * reopened, or restarts at the oldest remaining revision if its position was compacted.
 */
public final class WholeWatches {
  private static final Duration PROGRESS = Duration.ofMillis(100);

  private final Recorder recorder;
  private final Duration progress;
  private final Map<String, OpenWatch> watches = new ConcurrentHashMap<>();

  public WholeWatches(Recorder recorder) {
    this(recorder, PROGRESS);
  }

  /** With another interval between progress notifications. */
  public WholeWatches(Recorder recorder, Duration progress) {
    this.recorder = recorder;
    this.progress = progress;
  }

  /** Starts or resumes the watch of a member that was opened. */
  public void opened(Endpoint endpoint) {
    OpenWatch before = watches.get(endpoint.incarnation().member());
    open(
        endpoint, before == null ? Revision.of(recorder.origin().revision()) : before.resumeFrom());
  }

  private void open(Endpoint endpoint, Revision from) {
    WatchOptions options = WatchOptions.DEFAULT.from(from).withPrevious().progressEvery(progress);
    watches.put(endpoint.incarnation().member(), recorder.watch(endpoint, KeyRange.all(), options));
  }

  /** Restarts the watches that have ended as compacted. */
  public void refresh() {
    for (OpenWatch watch : watches.values()) {
      try {
        watch.compacted().ifPresent(revision -> open(watch.endpoint(), revision));
      } catch (StoreException e) {
        // The member is down, and gets a new watch when it is reopened.
      }
    }
  }

  /** The revision up to which at least one member's watch has recorded the log. */
  long covered() {
    return watches.values().stream().mapToLong(OpenWatch::covered).max().orElse(0);
  }
}
