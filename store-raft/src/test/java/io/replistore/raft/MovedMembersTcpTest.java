package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.common.util.HostPort;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Over real TCP. {@code MovedMembersTest} in store-simulator has the other cases. */
@NeedsSockets
class MovedMembersTcpTest extends MovedMembersFixture {
  @Test
  void open_oneMemberHasMoved_peersFindItWithoutReconfiguration() {
    List<String> all = freeAddresses(4);
    List<String> before = all.subList(0, 3);
    openAll(before);
    write(stores.get(0), "1");

    stores.remove(2).close();
    List<String> after = List.of(all.get(0), all.get(1), all.get(3));
    stores.add(open(2, after));

    awaitTable(after);
    write(stores.get(2), "2");
    assertThat(stores.get(0).kv().get("k").utf8()).isEqualTo("2");
  }

  /** A port forwarder simulates {@code docker run -p}. */
  @Test
  void open_portIsForwarded_peersUseTheForwardedPort() throws IOException {
    List<String> all = freeAddresses(4);
    try (PortForwarder forwarder = new PortForwarder(all.get(2), all.get(3))) {
      stores.add(open(0, all.subList(0, 3)));
      stores.add(open(1, all.subList(0, 3)));
      stores.add(
          RaftStore.open(
              config(2, all.subList(0, 3)).bindPort(HostPort.of(all.get(3)).port()).build()));

      write(stores.get(2), "1");
      assertThat(stores.get(0).kv().get("k").utf8()).isEqualTo("1");
      assertThat(forwarder.accepted()).isPositive();
    }
  }
}
