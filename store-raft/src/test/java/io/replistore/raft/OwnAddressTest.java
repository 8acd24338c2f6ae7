package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The addresses of a member whose host name resolves to 127.0.1.1. Each test runs in a network
 * namespace of its own, with no connection to any other network.
 */
@NeedsProcesses
class OwnAddressTest {
  private static final String HOSTS = "127.0.1.1 shop-0\n10.77.0.6 shop-1\n";
  private static final String DOCKER = link("docker0", "172.17.0.1/16");

  @TempDir Path directory;

  @Test
  void build_discoverWithDockerBridge_advertisesTheAddressThatReachesThePeers() throws Exception {
    inNamespace("ipv4", link("eth0", "10.77.0.5/24") + link("eth1", "10.88.0.5/24") + DOCKER);
  }

  @Test
  void build_discoverOnIpv6OnlyHost_advertisesItsIpv6Address() throws Exception {
    inNamespace("ipv6", link("eth0", "fd77::5/64 nodad"));
  }

  @Test
  void open_peersOnOtherMachines_listensOutsideLoopbackOnlyIfAllowed() throws Exception {
    inNamespace("listen", link("eth0", "10.77.0.5/24") + DOCKER);
  }

  private static String link(String name, String address) {
    return ("ip link add NAME type veth peer name NAME-end; ip link set NAME up;"
            + " ip link set NAME-end up; ip addr add ADDRESS dev NAME; ")
        .replace("NAME", name)
        .replace("ADDRESS", address);
  }

  private void inNamespace(String scenario, String links) throws Exception {
    String script = "PATH=$PATH:/usr/sbin:/sbin; hostname shop-0; ip link set lo up; " + links;
    List<String> launcher = List.of("unshare", "-rnu", "sh", "-ec", script + "exec \"$@\"", "sh");
    assumeTrue(works(launcher), "needs unshare, ip and the permission to create namespaces");
    ChildJvm.run(directory, launcher, Scenarios.class, scenario, directory.toString());
  }

  private static boolean works(List<String> launcher) throws InterruptedException {
    List<String> command = new ArrayList<>(launcher);
    command.add("true");
    try {
      ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
      return process.redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Runs in the namespace. */
  static final class Scenarios {
    private Scenarios() {}

    public static void main(String[] args) throws IOException {
      ChildJvm.setHosts(HOSTS);
      switch (args[0]) {
        case "ipv4" -> ipv4();
        case "ipv6" -> ipv6();
        default -> listen(Path.of(args[1]));
      }
    }

    private static RaftStoreConfig.Builder discovering(Discovery discovery) {
      return RaftStoreConfig.builder()
          .clusterName("shop")
          .dataDirectory(Path.of("unused"))
          .discover(discovery);
    }

    private static String advertised(Discovery discovery) {
      return discovering(discovery).allowPlaintextOutsideLoopback().build().selfAddress();
    }

    private static void ipv4() {
      assertThat(advertised(Discovery.dns("shop-1", 7400))).isEqualTo("10.77.0.5:7400");
      assertThat(advertised(Discovery.of("10.88.0.6:7400"))).isEqualTo("10.88.0.5:7400");
      assertThat(advertised(Discovery.of("172.17.0.2:7400"))).isEqualTo("172.17.0.1:7400");
      assertThat(advertised(Discovery.of("10.77.0.6:7400", "10.88.0.5:7400")))
          .isEqualTo("10.88.0.5:7400");
      assertThat(advertised(Discovery.dns("not-yet", 7400))).startsWith("10.");
      Discovery own =
          () -> {
            throw new AssertionError("the application may not be ready for this call");
          };
      assertThat(advertised(own)).startsWith("10.");
    }

    private static void ipv6() {
      Discovery remote = Discovery.of("[fd77::6]:7400");
      assertThat(advertised(remote)).isEqualTo("[fd77:0:0:0:0:0:0:5]:7400");
      assertThat(advertised(List::of)).isEqualTo("[fd77:0:0:0:0:0:0:5]:7400");
      assertThatThrownBy(discovering(remote)::build)
          .hasMessageContaining("allowPlaintextOutsideLoopback");
      assertThat(advertised(Discovery.of("127.0.1.1:7401"))).isEqualTo("127.0.1.1:7400");
      assertThat(discovering(List::of).build().selfAddress()).isEqualTo("127.0.1.1:7400");
    }

    private static RaftStoreConfig.Builder member(Path root, String peer) throws IOException {
      return RaftStoreConfig.builder()
          .clusterName("shop")
          .self("a", "shop-0:7400")
          .peers("a=shop-0:7400", "b=" + peer)
          .dataDirectory(Files.createTempDirectory(root, "a"));
    }

    private static void listen(Path root) throws IOException {
      assertThat(listensOn(member(root, "shop-1:7400").allowPlaintextOutsideLoopback()))
          .containsExactly("127.0.1.1", "10.77.0.5");
      assertThatThrownBy(() -> listensOn(member(root, "shop-1:7400")))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContainingAll("127.0.1.1", "10.77.0.5:7400", "allowPlaintextOutsideLoopback");

      assertThat(listensOn(member(root, "shop-1:7400").bindHost("shop-0")))
          .containsExactly("127.0.1.1");
      assertThat(listensOn(member(root, "shop-0:7401").allowPlaintextOutsideLoopback()))
          .containsExactly("127.0.1.1");
      assertThat(listensOn(member(root, "not-yet:7400"))).containsExactly("127.0.1.1");
      try (ServerSocket proxy = new ServerSocket(7400, 1, InetAddress.getByName("10.77.0.5"))) {
        assertThat(listensOn(member(root, "shop-1:" + proxy.getLocalPort()))).contains("127.0.1.1");
      }
    }

    private static List<String> listensOn(RaftStoreConfig.Builder config) throws IOException {
      List<String> listening = new ArrayList<>();
      ReplicatedStore store = RaftStore.open(config.build());
      try (store) {
        for (String host : List.of("127.0.1.1", "10.77.0.5", "172.17.0.1")) {
          if (accepts(host)) {
            listening.add(host);
          }
        }
      }
      return listening;
    }

    private static boolean accepts(String host) throws IOException {
      try (Socket socket = new Socket(host, 7400)) {
        return socket.isConnected();
      } catch (ConnectException e) {
        return false;
      }
    }
  }
}
