package io.replistore.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.core.internal.engine.RepairableStore;
import io.replistore.gateway.GatewayAuth;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The users of a gateway whose member is repaired. */
class RepairedUsersTest {
  private final RepairableStore member = new RepairableStore();
  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(0);

  @AfterEach
  void close() {
    member.close();
    timer.shutdownNow();
  }

  private Authenticator open() {
    Duration timeout = Duration.ofMinutes(1);
    return new Authenticator(
        member.store, GatewayAuth.DEFAULT, false, timeout, timer, Runnable::run, Runnable::run);
  }

  private static Revision enableAuth(ReplicatedStore store) {
    Bytes state = AuthCodec.of(new AuthState(true, 2, Bytes.utf8("secret")));
    return store.kv().put(Users.STATE, state).revision();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void now_repairedAtTheSameOrALowerRevision_hasTheClustersUsers(int extraRevisions) {
    member.diverge(extraRevisions);
    member.inCluster(RepairedUsersTest::enableAuth);
    UserStore users = open().users();
    Users before = users.now();

    member.repair();

    assertThat(users.now().isOn()).isTrue();
    assertThat(before.isOlderThan(users.now())).isTrue();
  }

  @Test
  void through_viewHasNotListedAgain_waitsForIt() {
    member.diverge(10);
    CurrentUsers current = open().current();
    member.beginRepair();
    member.endRepair();

    CompletableFuture<Users> users = current.through(enableAuth(member.store));
    member.runRetries();

    assertThat(users).isCompletedWithValueMatching(Users::isOn);
  }

  @Test
  void open_duringTheRepair_isReadyAfterIt() {
    member.inCluster(RepairedUsersTest::enableAuth);
    member.beginRepair();
    Authenticator authenticator = open();
    CompletableFuture<?> ready = authenticator.ready(true);
    assertThat(ready).isNotDone();

    member.endRepair();
    member.runRetries();

    assertThat(ready).isCompleted();
    assertThat(authenticator.users().now().isOn()).isTrue();
  }
}
