package io.replistore.history.traffic;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.WatchOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Watches from current, past and future revisions, and resumes ended watches. */
final class WatchClient extends Client {
  private static final int OPEN_MAX = 8;
  private static final int FUTURE_MAX = 60;
  private static final int PAST_MAX = 60;
  private static final Duration PROGRESS = Duration.ofMillis(200);
  private static final Duration PAUSE = Duration.ofMillis(5);

  private final List<OpenWatch> open = new ArrayList<>();

  WatchClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
  }

  @Override
  void step() {
    move();
    pause(PAUSE);
    if (open.size() < OPEN_MAX) {
      endpoint().ifPresent(this::open);
      return;
    }
    OpenWatch watch = open.remove(random().nextInt(open.size()));
    if (chance(0.3)) {
      watch.requestProgress();
    }
    if (chance(0.7)) {
      watch.close();
    }
    if (watch.compacted().isEmpty() && chance(0.5)) {
      endpoint().ifPresent(endpoint -> resume(endpoint, watch));
    }
  }

  private void open(Endpoint endpoint) {
    WatchOptions options = start(WatchOptions.DEFAULT.progressEvery(PROGRESS));
    if (chance(0.6)) {
      options = options.withPrevious();
    }
    double dice = random().nextDouble();
    if (dice < 0.1) {
      options = options.withoutPuts();
    } else if (dice < 0.2) {
      options = options.withoutDeletes();
    }
    open.add(traffic().recorder().watch(endpoint, Ranges.any(random()), options));
  }

  private WatchOptions start(WatchOptions options) {
    long newest = traffic().recorder().newestRevision();
    double dice = random().nextDouble();
    if (dice < 0.35) {
      return options;
    }
    if (dice < 0.7) {
      return options.from(Revision.of(Math.max(1, newest - random().nextInt(PAST_MAX))));
    }
    if (dice < 0.75) {
      return options.from(Revision.of(1));
    }
    if (dice < 0.8) {
      return options.from(Revision.of(traffic().compacted().get()));
    }
    return options.from(Revision.of(newest + 1 + random().nextInt(FUTURE_MAX)));
  }

  /** Possibly on another member. */
  private void resume(Endpoint endpoint, OpenWatch watch) {
    KeyRange range = watch.range();
    open.add(traffic().recorder().watch(endpoint, range, watch.options().from(watch.resumeFrom())));
  }
}
