package io.replistore.raft.internal.control.clones;

import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.notes.Notes;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long an empty instance has seen the member of its name running. The time adds up over
 * restarts, because a supervisor restarts an instance that is not ready. Only used by the control
 * loop.
 */
final class Overlap {
  private static final Log log = Slf4jLog.of(Overlap.class);

  /** One sighting is no evidence about a longer gap, such as a pause of this process. */
  private static final Duration STEP_MAX = Duration.ofSeconds(10);

  private final Notes notes;
  private final Ticker ticker;
  private @Nullable Duration total;
  private long seenNanos;

  Overlap(Notes notes, Ticker ticker) {
    this.notes = notes;
    this.ticker = ticker;
    seenNanos = ticker.nanos();
  }

  /** Records a sighting of the member, and returns the total. Blocks. */
  Duration extend() {
    if (total == null) {
      String saved = notes.read(Note.OVERLAP).orElse("").strip();
      total = saved.isEmpty() ? Duration.ZERO : Duration.parse(saved);
    }
    total = total.plusNanos(Math.min(sinceSighting().toNanos(), STEP_MAX.toNanos()));
    seenNanos = ticker.nanos();
    try {
      notes.write(Note.OVERLAP, total + "\n");
    } catch (StorageException e) {
      log.debug("cannot save the overlap; a restart prolongs the wait", e);
    }
    return total;
  }

  Duration sinceSighting() {
    return Duration.ofNanos(ticker.nanos() - seenNanos);
  }
}
