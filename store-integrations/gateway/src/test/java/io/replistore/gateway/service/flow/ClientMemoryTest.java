package io.replistore.gateway.service.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.gateway.service.flow.ClientMemory.Account.Reservation;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientMemoryTest {
  private static final int KIB = 1 << 10;

  private final ClientMemory budget = new ClientMemory("limit", 1024 * KIB, "wait");

  private static List<Reservation> takeAll(ClientMemory.Account account, long bytes) {
    List<Reservation> taken = new ArrayList<>();
    try {
      while (true) {
        taken.add(account.reserve(bytes));
      }
    } catch (StatusRuntimeException e) {
      return taken;
    }
  }

  @Test
  void greedyConnections_eachGetsHalfOfWhatIsLeft() {
    List<Reservation> first = takeAll(budget.account(), KIB);
    assertThat(first).hasSize(512);
    assertThat(takeAll(budget.account(), KIB)).hasSize(256);

    first.forEach(Reservation::close);
    first.forEach(Reservation::close);
    assertThat(takeAll(budget.account(), KIB)).hasSize(384);
  }

  @Test
  void largeReservations_leaveAQuarterToSmallOnes() {
    for (int i = 0; i < 20; i++) {
      takeAll(budget.account(), 128 * KIB);
    }

    assertThat(takeAll(budget.account(), KIB)).hasSize(128);
  }

  @Test
  void resize_beyondTheShare_namesValuesLimitAndRemedy_andKeepsWhatItHad() {
    Reservation held = budget.account().reserve(512 * KIB);

    assertThatThrownBy(() -> held.resize(513 * KIB))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED: etcdserver: too many requests: 1024 more")
        .hasMessageContainingAll("limit=1048576", "holds 524288", "not executed; wait");
    assertThat(takeAll(budget.account(), KIB)).hasSize(256);
  }
}
