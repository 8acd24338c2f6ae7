package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencedReadWriteLock;
import io.replistore.api.coordination.HeldLock;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.RecipeContract;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The guarantees of read-write locks, on any store. */
public abstract class ReadWriteLockContract extends RecipeContract {
  private FencedReadWriteLock lock() {
    return recipes().readWriteLock("l");
  }

  private Attempt<HeldLock> waiter(FencedLock side, int place) {
    Attempt<HeldLock> attempt = Attempt.of(() -> side.lock(LONG));
    awaitQueue("rwlock/l", place);
    return attempt;
  }

  @Test
  void readers_share() {
    HeldLock first = lock().readLock().lock(LONG);
    HeldLock second = lock().readLock().lock(LONG);
    HeldLock third = lock().readLock().tryLock().orElseThrow();

    assertThat(first.isHeld() && second.isHeld() && third.isHeld()).isTrue();
    assertThat(first.token()).isLessThan(second.token());
    assertThat(canWrite(first) && canWrite(second)).isTrue();
    assertThat(lock().writeLock().tryLock()).isEmpty();
    first.close();
    second.close();
    third.close();
  }

  @Test
  void writer_excludesAll() {
    HeldLock writer = lock().writeLock().lock(LONG);

    assertThat(lock().readLock().tryLock()).isEmpty();
    assertThat(lock().writeLock().tryLock()).isEmpty();

    writer.close();
    assertLost(writer);
  }

  @Test
  void writer_waitsForAllEarlierReaders_inAnyReleaseOrder() {
    HeldLock first = lock().readLock().lock(LONG);
    HeldLock second = lock().readLock().lock(LONG);
    Attempt<HeldLock> writer = waiter(lock().writeLock(), 3);

    second.close();
    assertThat(writer.isWaiting()).isTrue();
    first.close();

    writer.value().close();
  }

  @Test
  void readers_afterAWriter_waitForIt() {
    HeldLock first = lock().readLock().lock(LONG);
    Attempt<HeldLock> writer = waiter(lock().writeLock(), 2);
    Attempt<HeldLock> second = waiter(lock().readLock(), 3);
    Attempt<HeldLock> third = waiter(lock().readLock(), 4);
    assertThat(lock().readLock().tryLock()).isEmpty();

    first.close();
    HeldLock written = writer.value();
    assertThat(second.isWaiting() && third.isWaiting()).isTrue();
    written.close();

    HeldLock one = second.value();
    HeldLock two = third.value();
    assertThat(one.isHeld() && two.isHeld()).isTrue();
    one.close();
    two.close();
  }

  @Test
  void writers_queueAmongThemselves() {
    HeldLock first = lock().writeLock().lock(LONG);
    Attempt<HeldLock> second = waiter(lock().writeLock(), 2);
    Attempt<HeldLock> third = waiter(lock().writeLock(), 3);

    first.close();
    HeldLock held = second.value();
    assertThat(third.isWaiting()).isTrue();
    held.close();

    HeldLock last = third.value();
    assertThat(last.token()).isGreaterThan(held.token());
    last.close();
  }

  @Test
  void lockAsync_cancelledWriter_admitsTheReadersBehindIt() {
    FencedReadWriteLock lock = recipes().readWriteLock("async");
    HeldLock first = lock.readLock().lockAsync(LONG).join();
    CompletableFuture<HeldLock> writer = lock.writeLock().lockAsync(LONG);
    awaitQueue("rwlock/async", 2);
    CompletableFuture<HeldLock> reader = lock.readLock().lockAsync(LONG);
    awaitQueue("rwlock/async", 3);
    assertThat(reader).isNotDone();

    writer.cancel(false);

    assertThat(canWrite(reader.join())).isTrue();
    assertThat(canWrite(first)).isTrue();
  }
}
