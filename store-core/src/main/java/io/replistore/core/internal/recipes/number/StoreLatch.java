package io.replistore.core.internal.recipes.number;

import io.replistore.api.Revision;
import io.replistore.api.coordination.CounterValue;
import io.replistore.api.coordination.SharedLatch;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.core.internal.recipes.number.Additions.Addition;
import io.replistore.core.internal.recipes.number.NumberCell.MarkedNumber;
import io.replistore.core.internal.recipes.number.NumberCell.Seen;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.EventWait;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.time.Duration;
import java.util.OptionalLong;

/** A latch in a cell that counts down. */
public final class StoreLatch implements SharedLatch {
  private final RecipeStore store;
  private final NumberCell cell;
  private final SessionSource sessions;

  public StoreLatch(SessionSource sessions, String name) {
    this.store = sessions.store();
    this.cell = new NumberCell(sessions, RecipeKind.LATCH, name);
    this.sessions = sessions;
  }

  @Override
  public boolean trySetCount(long count) {
    sessions.checkPermitted("trySetCount");
    if (count < 1) {
      throw new InvalidArgumentException("count", Long.toString(count), "must be at least 1");
    }
    Seen seen = cell.read();
    return !seen.exists() && cell.replace(seen, count).done();
  }

  @Override
  public long countDown() {
    sessions.checkPermitted("countDown");
    CounterValue left = Additions.apply(sessions, cell, Addition.countDown());
    if (left.revision().equals(Revision.ZERO)) {
      throw new KeyNotFoundException(cell.key());
    }
    return Math.max(0, left.value());
  }

  @Override
  public OptionalLong count() {
    Seen seen = cell.read();
    return seen.exists() ? OptionalLong.of(seen.number()) : OptionalLong.empty();
  }

  @Override
  public boolean await(Duration timeout) {
    return EventWait.awaitKey(
        store,
        cell.key(),
        entry -> entry.filter(there -> MarkedNumber.of(there).number() <= 0).isPresent(),
        BlockingWaits.deadline(timeout, sessions.context().ticker()));
  }
}
