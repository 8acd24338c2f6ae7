package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Sort;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;

/** Base class that gives the recipe contract tests access to their store. */
public abstract class RecipeContract {
  /** Longer than any test takes. */
  protected static final Duration LONG = Duration.ofSeconds(60);

  protected static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

  private static final Duration POLL = Duration.ofMillis(2);

  /** The store; the same one during a test. */
  protected abstract ReplicatedStore store();

  /** Advances the store's clock, if that is manual. Real time advances by itself. */
  protected void letPass(Duration duration) {}

  /** The recipes of the store. */
  protected final Coordination recipes() {
    return store().coordination();
  }

  /** The keys under {@code /coordination/directory}, in creation order. */
  protected final List<KeyValue> queue(String directory) {
    return store()
        .kv()
        .range(
            KeyRange.prefix("/coordination/" + directory + "/"),
            o -> o.sort(Sort.ascending(Sort.Target.CREATE_REVISION)))
        .keyValues();
  }

  /** Waits for {@code condition}. */
  public static void eventually(Callable<Boolean> condition) {
    await().pollInSameThread().pollInterval(POLL).pollDelay(Duration.ZERO).until(condition);
  }

  /** Waits until there are {@code size} keys below {@code /coordination/directory}. */
  protected final void awaitQueue(String directory, int size) {
    eventually(() -> queue(directory).size() == size);
  }

  /** Whether a write guarded by {@code held} succeeds. */
  protected final boolean canWrite(Fenced held) {
    Bytes token = Bytes.utf8(held.token().toString());
    return store()
        .txn()
        .when(held.guard())
        .then(Op.put(Bytes.utf8("guarded"), token))
        .commit()
        .succeeded();
  }

  /** Fails unless {@code held} is permanently lost. */
  protected final void assertLost(Fenced held) {
    assertThat(held.isHeld()).isFalse();
    assertThat(canWrite(held)).isFalse();
  }
}
