package io.replistore.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.time.ManualTicker;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client sees TTLs in whole seconds, which must not end a lock early or late. */
@NeedsSockets
class LockOnClientTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore server = InMemoryStore.create(o -> o.ticker(clock));
  private final EtcdGateway gateway =
      EtcdGateway.open(server, GatewayConfig.builder().listen("127.0.0.1:0").build());
  private final ReplicatedStore client =
      RemoteStore.open(
          RemoteStoreConfig.builder()
              .endpoints(gateway.clientUrls())
              .requestTimeout(Duration.ofMinutes(1))
              .build());
  private final ReplistoreLockProvider locks = new ReplistoreLockProvider(client);

  @BeforeEach
  void setClock() {
    InstantSource source = () -> Instant.EPOCH.plusNanos(clock.nanos());
    ClockProvider.setClock(source.withZone(ZoneOffset.UTC));
  }

  @AfterEach
  void close() {
    ClockProvider.setClock(Clock.systemUTC());
    client.close();
    gateway.close();
    server.close();
  }

  private Optional<SimpleLock> lock(long atLeastMillis) {
    return locks.lock(
        new LockConfiguration(
            ClockProvider.now(), "job", Duration.ofSeconds(5), Duration.ofMillis(atLeastMillis)));
  }

  @Test
  void lock_inTheLastSecondOfLockAtMostFor_isStillHeld() {
    assertThat(lock(0)).isPresent();
    clock.advance(Duration.ofMillis(4_900));
    assertThat(lock(0)).isEmpty();

    clock.advance(Duration.ofMillis(100));
    assertThat(lock(0)).isPresent();
  }

  @Test
  void unlock_beforeLockAtLeastFor_keepsTheLock() {
    SimpleLock lock = lock(800).orElseThrow();
    clock.advance(Duration.ofMillis(100));
    lock.unlock();
    clock.advance(Duration.ofMillis(600));
    assertThat(lock(0)).isEmpty();

    clock.advance(Duration.ofMillis(100));
    assertThat(lock(0)).isPresent();
  }
}
