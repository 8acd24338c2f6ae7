package io.replistore.client.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.NoLeaderException;
import io.replistore.client.internal.route.Position;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FetchedAgesTest {
  private final ManualTicker ticker = new ManualTicker();
  private final RevisionAges server = new RevisionAges(ticker, () -> {});
  private final Position position = new Position(new RevisionAges(ticker, () -> {}));
  private final FetchedAges ages =
      new FetchedAges((after, deadline) -> page(after), position, ticker);
  private int requests;
  private boolean isDown;

  private Optional<String> page(long after) {
    requests++;
    if (isDown) {
      throw new NoLeaderException();
    }
    return Optional.of(Base64.getEncoder().encodeToString(server.export(after, 4)));
  }

  @Test
  void manyRevisions_takeOneRequestPerPage_andOneInAnOutage() {
    for (int revision = 1; revision <= 10; revision++) {
      server.record(revision);
      ticker.advance(Duration.ofMinutes(1));
    }
    position.advance(10);
    assertAgesAreTheServers();
    assertThat(requests).isEqualTo(3);

    isDown = true;
    ticker.advance(Duration.ofMinutes(1));
    assertAgesAreTheServers();
    assertThat(requests).isEqualTo(4);
  }

  private void assertAgesAreTheServers() {
    for (int revision = 11; revision > 0; revision--) {
      assertThat(ages.ageOf(revision)).isEqualTo(server.ageOf(revision));
    }
  }
}
