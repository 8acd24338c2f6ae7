package io.replistore.core.internal.store.mvcc.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.mvcc.read.Direction;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class CachedRangeCursorTest {
  /** An open iterator keeps the database locked, and then the member cannot repair itself. */
  @Test
  void firstBlockIsDamaged_closesTheStoredCursor() {
    AtomicBoolean isClosed = new AtomicBoolean();
    EntryCursor damaged =
        Proxies.of(
            EntryCursor.class,
            EntryCursor.NONE,
            (method, args) -> {
              if (!method.getName().equals("close")) {
                throw new CorruptionException("a block is damaged");
              }
              isClosed.set(true);
              return null;
            });

    assertThatThrownBy(
            () -> new CachedRangeCursor(null, KeyRange.all(), Direction.ASCENDING, gap -> damaged))
        .isInstanceOf(CorruptionException.class);
    assertThat(isClosed).isTrue();
  }
}
