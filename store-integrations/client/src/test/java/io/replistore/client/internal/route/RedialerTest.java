package io.replistore.client.internal.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.client.internal.SimulatedLoop;
import io.replistore.client.internal.transport.Connection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RedialerTest {
  private final SimulatedLoop loop = new SimulatedLoop();
  private int dials;

  /** An endpoint whose new connections never open. */
  private final class SilentBalancer implements Redialer.Owner {
    @Override
    public boolean isWanted() {
      return true;
    }

    @Override
    public boolean isUrgent() {
      return true;
    }

    @Override
    public CompletableFuture<Connection> connect() {
      dials++;
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Boolean> serves(Connection candidate) {
      throw new AssertionError("no connection has opened");
    }

    @Override
    public void adopt(Connection candidate) {
      throw new AssertionError("no connection has opened");
    }
  }

  @Test
  void balancer_keepsRoutingToSickMembers_isDialedOftenAtFirstAndThenRarely() {
    new Redialer(loop, new SilentBalancer()).start();

    loop.advance(Duration.ofSeconds(10));
    int prompt = dials;
    loop.advance(Duration.ofSeconds(60));

    assertThat(prompt).isBetween(11, 13);
    assertThat(dials - prompt).isBetween(7, 16);
  }

  @Test
  void restartAfter_aStopNoticeHasRaisedTheBackoff_dialsSoonAgain() {
    Redialer redialer = new Redialer(loop, new SilentBalancer());
    redialer.start();
    loop.advance(Duration.ofSeconds(20));
    int before = dials;

    redialer.restartAfter(Duration.ofMillis(500));

    loop.advance(Duration.ofMillis(500));
    assertThat(dials).isEqualTo(before);
    loop.advance(Duration.ofMillis(600));
    assertThat(dials).isGreaterThanOrEqualTo(before + 2);
  }
}
