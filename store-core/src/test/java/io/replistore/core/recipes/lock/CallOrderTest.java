package io.replistore.core.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.FencedLock;
import io.replistore.core.recipes.ScriptedFixture;
import io.replistore.core.recipes.coordination.Recipes;
import io.replistore.core.recipes.request.AsyncCalls;
import io.replistore.core.recipes.session.RecipeContext;
import io.replistore.core.recipes.session.SessionRegistry;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which calls a client sends while the response to the first is outstanding. */
class CallOrderTest extends ScriptedFixture {
  private final SessionRegistry sessions =
      new SessionRegistry(script.view(), remote(registry.context()));
  private final Coordination client = new Recipes(sessions).over(script.view());
  private final CompletableFuture<Void> response = script.delayResponse("async.txn");

  private static RecipeContext remote(RecipeContext member) {
    return new RecipeContext(
        member.listeners(),
        member.own(),
        new AsyncCalls(Runnable::run, () -> {}, true, true, member.async().timings()),
        member.ticker(),
        member.requestTimeout(),
        member.limits(),
        member.ages(),
        member.memory(),
        () -> 0,
        member.epoch(),
        member.stall(),
        member.blocked());
  }

  @AfterEach
  void closeSessions() {
    response.complete(null);
    sessions.close();
  }

  private int placesAfter(int calls, Supplier<CompletableFuture<?>> call) {
    for (int i = 0; i < calls; i++) {
      var unused = call.get();
    }
    return places();
  }

  private int places() {
    return keys("lock").size() + keys("rwlock").size() + keys("semaphore").size();
  }

  @Test
  void exclusiveLocks_goOneAtATime() {
    assertThat(placesAfter(5, () -> client.lock("l").lockAsync(LONG))).isEqualTo(1);
    response.complete(null);
    assertThat(places()).isEqualTo(5);
  }

  @Test
  void readLocks_goTogether_butNoWriteLockOvertakesThem() {
    FencedLock read = client.readWriteLock("l").readLock();
    FencedLock write = client.readWriteLock("l").writeLock();
    assertThat(placesAfter(5, () -> read.lockAsync(LONG))).isEqualTo(5);
    assertThat(placesAfter(1, () -> write.lockAsync(LONG))).isEqualTo(5);
    assertThat(placesAfter(1, () -> read.lockAsync(LONG))).isEqualTo(5);
    response.complete(null);
    assertThat(places()).isEqualTo(7);
  }

  @Test
  void permits_goTogetherAsFarAsTheyFit() {
    assertThat(placesAfter(5, () -> client.semaphore("s", 6).acquireAsync(2, LONG))).isEqualTo(3);
    response.complete(null);
    assertThat(places()).isEqualTo(5);
  }

  @Test
  void attempts_doNotWaitForEachOther() {
    var unused = client.lock("l").tryLockAsync();
    assertThat(resultOf(client.lock("l").tryLockAsync())).isEmpty();
  }
}
