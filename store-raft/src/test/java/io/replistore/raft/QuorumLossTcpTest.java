package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.common.util.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Over real TCP. {@code QuorumLossTest} in store-simulator has the other cases. */
@NeedsSockets
class QuorumLossTcpTest {
  @TempDir Path root;
  private TcpCluster cluster;

  @BeforeEach
  void open() {
    cluster = TcpCluster.open(root, 3);
    cluster.get("a").kv().put("kept", "1");
    cluster.all().forEach(each -> each.kv().get("kept"));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void forceNewCluster_memberDoesNotRespond_isRejectedUnlessAssumedLost() throws IOException {
    cluster.close();
    RaftStoreConfig config = cluster.config("c").build();
    Path data = cluster.directory("c");
    int port = HostPort.of(cluster.address("a")).port();
    try (ServerSocket silent = new ServerSocket(port, 5, InetAddress.getByName("127.0.0.1"))) {
      assertThatThrownBy(() -> RaftRecovery.forceNewCluster(config, data))
          .isInstanceOf(MajorityAliveException.class)
          .hasMessageContainingAll(
              silent.getLocalPort() + " did not respond", "is not running", "--assume-lost");

      List<String> findings =
          RaftRecovery.forceNewCluster(config, data, Set.of(MemberId.of("a"))).findings();

      assertThat(findings.toString())
          .contains("voter a", "assumed lost", "voter b", "writes after revision 2");
    }
    assertThat(cluster.start("c").kv().get("kept").exists()).isTrue();
  }
}
