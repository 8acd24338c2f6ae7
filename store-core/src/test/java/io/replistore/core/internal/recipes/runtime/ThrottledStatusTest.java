package io.replistore.core.internal.recipes.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.common.time.LogThrottle;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A status that changes with each attempt. A warning uses up the throttle, which shows it. */
class ThrottledStatusTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final AtomicLong nanos = new AtomicLong();
  private final LogThrottle warnings = new LogThrottle(nanos::get, MINUTE);
  private final BlockedRecipes recipes = new BlockedRecipes();
  private final BlockedRecipes.Status status = recipes.add("a worker", "orders", warnings);

  @Test
  void blockedAgainAtOnce_showsInHealth_andWarnsOnceThatIsDue() {
    status.onBlocked("first");
    assertThat(warnings.isDue()).isFalse();
    status.onWorking();
    assertThat(recipes.isEmpty()).isTrue();

    status.onBlocked("second");
    assertThat(recipes.describe()).endsWith("second");

    nanos.addAndGet(MINUTE.toNanos());
    status.onBlocked("third");
    assertThat(warnings.isDue()).as("the warning has followed").isFalse();

    nanos.addAndGet(MINUTE.toNanos());
    status.onBlocked("fourth");
    assertThat(warnings.isDue()).as("the warning is not repeated").isTrue();
  }
}
