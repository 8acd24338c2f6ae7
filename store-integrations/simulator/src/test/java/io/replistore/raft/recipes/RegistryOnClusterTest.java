package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.error.KeyExistsException;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceListener;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.registry.ServiceView;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Instances whose members are killed, paused or partitioned, as seen from another member. */
@Simulated(seeds = 1)
@NeedsProcesses
class RegistryOnClusterTest {
  /** The minimum TTL. */
  private static final Duration SHORT = Duration.ofMillis(1_500);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final ServiceInstance INSTANCE = ServiceInstance.of("orders", "here").id("1");

  private final List<String> seen = new CopyOnWriteArrayList<>();
  private TestCluster cluster;
  private TestMember leader;
  private TestMember host;
  private TestMember other;

  @BeforeEach
  void open() {
    cluster = TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofSeconds(30))));
    leader = cluster.leader();
    host = cluster.followers().get(0);
    other = cluster.followers().get(1);
  }

  private static ServiceRegistry registry(TestMember member) {
    return member.store().coordination().registry("main");
  }

  /** Registers on one member, and watches on another. */
  private Registration register(Duration ttl) {
    ServiceView view = registry(other).follow("orders");
    view.addListener(
        new ServiceListener() {
          @Override
          public void onUp(ServiceInstance instance) {
            seen.add("up");
          }

          @Override
          public void onDown(ServiceInstance instance) {
            seen.add("down");
          }
        });
    Registration registration = registry(host).register(INSTANCE, o -> o.ttl(ttl));
    awaitSeen("up");
    return registration;
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void awaitSeen(String last) {
    await().atMost(TIMEOUT).until(() -> seen.contains(last));
  }

  private void awaitBack(Registration registration) {
    await()
        .atMost(TIMEOUT)
        .until(() ->
            registration.state() == State.REGISTERED
                && registry(other).discover("orders").equals(List.of(INSTANCE)));
  }

  @Test
  void hostKilled_instanceIsTakenOverByItsNextProcessOrExpires() {
    register(LONG);
    host.kill();
    host.restart();
    Registration next = registry(host).register(INSTANCE, o -> o.ttl(SHORT).replacing());
    awaitBack(next);

    host.kill();
    await().atMost(TIMEOUT).until(() -> registry(other).discover("orders").isEmpty());
    awaitSeen("down");
  }

  @Test
  void allMembersKilled_retrying_registersWhenItsOldInstanceHasExpired() {
    register(Duration.ofSeconds(4)).update(Map.of("state", "busy"));
    await().until(() -> !registry(other).discover("orders").equals(List.of(INSTANCE)));
    cluster.members().forEach(TestMember::kill);
    other.restart();
    host.restart();

    Registration next = registry(host).register(INSTANCE, o -> o.retrying());

    assertThat(next.state()).isEqualTo(State.REJOINING);
    await().atMost(TIMEOUT.multipliedBy(2)).until(() -> next.state() == State.REGISTERED);
    awaitBack(next);
  }

  @Test
  void equalKeyOfALiveMember_retrying_throws() {
    EphemeralKey first = host.store().coordination().ephemeralKey("/worker", "up");

    assertThatThrownBy(
            () -> other.store().coordination().ephemeralKey("/worker", "up", o -> o.retrying()))
        .isInstanceOf(KeyExistsException.class);

    assertThat(first.state()).isEqualTo(State.REGISTERED);
  }

  @Test
  void equalKeyOfAKilledMember_retrying_isPutWhenTheOldOneHasExpired() {
    var _ = host.store().coordination().ephemeralKey("/worker", "up");
    host.kill();

    EphemeralKey next =
        other.store().coordination().ephemeralKey("/worker", "up", o -> o.retrying());

    assertThat(next.state()).isEqualTo(State.REJOINING);
    await().atMost(TIMEOUT.multipliedBy(2)).until(() -> next.state() == State.REGISTERED);
  }

  @Test
  void hostPausedBeyondItsLease_reregistersAutomatically() {
    Registration registration = register(SHORT);
    host.pause();
    awaitSeen("down");
    host.resume();

    awaitBack(registration);
  }

  @Test
  void hostPartitioned_reregistersAutomatically() {
    Registration registration = register(SHORT);
    cluster.network().isolate(host);
    awaitSeen("down");
    cluster.network().heal();

    awaitBack(registration);
    registration.close();
    assertThat(registry(other).discover("orders")).isEmpty();
  }

  @Test
  void leaderKilled_instanceStays() {
    Registration registration = register(LONG);
    leader.kill();
    cluster.leaderOtherThan(leader);

    assertThat(registry(other).discover("orders")).containsExactly(INSTANCE);
    assertThat(seen).containsExactly("up");
    registration.close();
    awaitSeen("down");
  }
}
