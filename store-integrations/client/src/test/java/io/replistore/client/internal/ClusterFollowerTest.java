package io.replistore.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Login;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.route.Router;
import io.replistore.client.internal.transport.Target;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.gateway.shaded.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The name of the leader after an election, in simulated time. */
class ClusterFollowerTest {
  private static final Duration A_WHILE = Duration.ofSeconds(15);

  private final SimulatedServers servers = new SimulatedServers(new Random(1));
  private final SimulatedLoop loop = servers.loop;
  private final List<ClusterFollower.State> states = new ArrayList<>();

  @BeforeEach
  void start() {
    Position position = new Position(new RevisionAges(loop, () -> {}));
    Login login = new Login(Optional.empty(), loop, loop);
    Router router = new Router(List.of(new Target("host", 1)), servers, login, position);
    Calls calls =
        new Calls(loop, router, login, position, StoreLimits.DEFAULT, MemoryBudget.onHeap());
    var _ =
        new ClusterFollower(
            MemberId.of("client"), loop, router, login, calls, position, states::add);
    router.start();
    requireLeaderAfterAWhile("1");
    servers.term++;
  }

  private void requireLeaderAfterAWhile(String name) {
    loop.advance(A_WHILE);
    assertThat(states.get(states.size() - 1).health().leader()).contains(MemberId.of(name));
  }

  @Test
  void statusNamesNoLeaderYet_isRequestedAgain() {
    servers.leader = 0;
    requireLeaderAfterAWhile("unknown");

    servers.leader = 2;
    requireLeaderAfterAWhile("2");
  }

  @Test
  void statusIsOfThePreviousTerm_itsLeaderIsNotReported() {
    servers.statusLag = 1;
    requireLeaderAfterAWhile("unknown");

    servers.statusLag = 0;
    servers.leader = 2;
    requireLeaderAfterAWhile("2");
  }

  @Test
  void statusIsUnavailable_isRequestedAgain() {
    servers.statusRejection = Status.UNAVAILABLE;
    servers.leader = 2;
    requireLeaderAfterAWhile("unknown");

    servers.statusRejection = Status.OK;
    requireLeaderAfterAWhile("2");
  }

  @Test
  void statusNeverNamesTheLeader_isRequestedEveryTenSeconds() {
    servers.leader = 0;
    loop.advance(Duration.ofMinutes(1));
    servers.statusCalls = 0;

    loop.advance(Duration.ofMinutes(1));

    assertThat(servers.statusCalls).isBetween(5, 6);
  }

  @Test
  void statusIsDenied_isRequestedOncePerTerm() {
    servers.statusRejection =
        Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied");

    loop.advance(Duration.ofMinutes(1));

    requireLeaderAfterAWhile("unknown");
    assertThat(servers.statusCalls).isEqualTo(2);
  }
}
