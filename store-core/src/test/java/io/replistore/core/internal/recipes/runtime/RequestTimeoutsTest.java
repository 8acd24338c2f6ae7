package io.replistore.core.internal.recipes.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.recipes.ScriptedFixture;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestTimeoutsTest extends ScriptedFixture {
  @Test
  void sharing_laterRequestsGetWhatIsLeft() {
    RequestTimeouts timing = RequestTimeouts.sharing(LONG, clock, RecipeStores.of(script.view()));
    clock.advance(LONG.dividedBy(2));
    assertThat(timing.next()).contains(LONG.dividedBy(2));

    clock.advance(LONG);
    assertThat(timing.next()).contains(Duration.ofSeconds(2));
    script.setHasLeader(false);
    assertThat(timing.next()).contains(Duration.ofNanos(1));
  }

  @Test
  void sharing_neverExceedsAShortTimeout() {
    assertThat(RequestTimeouts.sharing(BACKOFF, clock, RecipeStores.of(store)).next())
        .contains(BACKOFF);
  }
}
