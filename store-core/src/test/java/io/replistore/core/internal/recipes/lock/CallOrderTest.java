package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.FencedLock;
import io.replistore.core.internal.recipes.ScriptedFixture;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which calls are sent while the response to the first is outstanding. */
class CallOrderTest extends ScriptedFixture {
  private final CompletableFuture<Void> response = script.delayResponse("async.txn");

  @AfterEach
  void respond() {
    response.complete(null);
  }

  private int placesAfter(int calls, Supplier<CompletableFuture<?>> call) {
    for (int i = 0; i < calls; i++) {
      var _ = call.get();
    }
    return places();
  }

  private int places() {
    return keys("lock").size() + keys("rwlock").size() + keys("semaphore").size();
  }

  @Test
  void exclusiveLocks_goOneAtATime() {
    assertThat(placesAfter(5, () -> recipes.lock("l").lockAsync(LONG))).isEqualTo(1);
    response.complete(null);
    assertThat(places()).isEqualTo(5);
  }

  @Test
  void readLocks_goTogether_butNoWriteLockOvertakesThem() {
    FencedLock read = recipes.readWriteLock("l").readLock();
    FencedLock write = recipes.readWriteLock("l").writeLock();
    assertThat(placesAfter(5, () -> read.lockAsync(LONG))).isEqualTo(5);
    assertThat(placesAfter(1, () -> write.lockAsync(LONG))).isEqualTo(5);
    assertThat(placesAfter(1, () -> read.lockAsync(LONG))).isEqualTo(5);
    response.complete(null);
    assertThat(places()).isEqualTo(7);
  }

  @Test
  void permits_goTogetherAsFarAsTheyFit() {
    assertThat(placesAfter(5, () -> recipes.semaphore("s", 6).acquireAsync(2, LONG))).isEqualTo(3);
    response.complete(null);
    assertThat(places()).isEqualTo(5);
  }

  @Test
  void attempts_doNotWaitForEachOther() {
    var _ = recipes.lock("l").tryLockAsync();
    assertThat(resultOf(recipes.lock("l").tryLockAsync())).isEmpty();
  }
}
