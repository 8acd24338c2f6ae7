package io.replistore.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.service.flow.ConnectionResources;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The timeouts of client requests. */
class CallerFactoryTest {
  private static final Duration MAX = Duration.ofSeconds(7);

  @Test
  void timeout_followsTheClientsDeadline_upToTheMaximum() {
    assertThat(timeout(Optional.of(Duration.ofSeconds(2)))).isEqualTo(Duration.ofSeconds(2));
    assertThat(timeout(Optional.of(Duration.ofSeconds(60)))).isEqualTo(MAX);
    assertThat(timeout(Optional.empty())).isEqualTo(MAX);
    assertThat(caller(Optional.of(Duration.ofSeconds(60))).clientTimeout()).hasSeconds(60);
    assertThat(caller(Optional.empty()).clientTimeout()).isEqualTo(Duration.ofDays(1));
  }

  @Test
  void timeout_deadlineHasPassed_isTheMinimum() {
    assertThat(timeout(Optional.of(Duration.ofSeconds(-1)))).isPositive().isLessThan(MAX);
  }

  private static Duration timeout(Optional<Duration> wanted) {
    return caller(wanted).timeout();
  }

  private static Caller caller(Optional<Duration> wanted) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      return new CallerFactory(shown -> store, Runnable::run, MAX)
          .of(
              wanted,
              false,
              Optional.empty(),
              List.of(),
              ConnectionResources.sharing(1, 1).open(true));
    }
  }
}
