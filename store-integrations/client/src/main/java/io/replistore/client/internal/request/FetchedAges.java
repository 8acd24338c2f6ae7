package io.replistore.client.internal.request;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.client.internal.route.Position;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A copy of all of a gateway's ages, so that dating hundreds of revisions takes a few requests. */
final class FetchedAges {
  private static final Log log = Slf4jLog.of(FetchedAges.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration VALID = Duration.ofSeconds(1);
  private static final Duration VALID_AFTER_FAILURE = Duration.ofSeconds(10);
  private static final int PAGES_MAX = 16;

  private final BiFunction<Long, Deadline, Optional<String>> pageAfter;
  private final Position position;
  private final Ticker ticker;
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private @Nullable Copy copy;

  private record Copy(RevisionAges ages, long epoch, Deadline valid) {}

  FetchedAges(
      BiFunction<Long, Deadline, Optional<String>> pageAfter, Position position, Ticker ticker) {
    this.pageAfter = pageAfter;
    this.position = position;
    this.ticker = ticker;
  }

  Duration ageOf(long revision) {
    lock.lock();
    try {
      long epoch = position.epoch();
      if (copy == null || copy.epoch() != epoch) {
        copy = fetch(new RevisionAges(ticker, () -> {}), epoch);
      } else if (copy.valid().isOver()) {
        copy = fetch(copy.ages(), epoch);
      }
      return epoch == position.epoch() ? copy.ages().ageOf(revision) : Duration.ZERO;
    } finally {
      lock.unlock();
    }
  }

  private Copy fetch(RevisionAges known, long epoch) {
    RevisionAges ages = new RevisionAges(ticker, () -> {});
    Deadline deadline = Deadline.after(TIMEOUT, ticker);
    long seen = position.revision();
    try {
      for (int page = 0; page < PAGES_MAX; page++) {
        long after = ages.newest();
        pageAfter.apply(after, deadline).map(Base64.getDecoder()::decode).ifPresent(ages::merge);
        if (ages.newest() == after || ages.newest() >= seen) {
          break;
        }
      }
      return new Copy(ages, epoch, Deadline.after(VALID, ticker));
    } catch (StoreException | IllegalArgumentException e) {
      log.debug("cannot fetch the ages of revisions", e);
      return new Copy(known, epoch, Deadline.after(VALID_AFTER_FAILURE, ticker));
    }
  }
}
