package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidConfigException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiscoveryTest {
  @TempDir Path root;

  @Test
  void of_addresses_returnsThem() throws IOException {
    assertThat(Discovery.of("a:1", "[::1]:2").find()).containsExactly("a:1", "[::1]:2");
    assertThatThrownBy(() -> Discovery.of("a")).isInstanceOf(InvalidConfigException.class);
  }

  @Test
  void dns_host_returnsAllAddressesWithThePort() throws IOException {
    assertThat(Discovery.dns("localhost", 7400).find()).contains("127.0.0.1:7400");
    assertThat(Discovery.dns("::1", 7400).find()).containsExactly("[0:0:0:0:0:0:0:1]:7400");
    assertThatThrownBy(() -> Discovery.dns("no-such-host.invalid", 7400).find())
        .isInstanceOf(UnknownHostException.class);
    assertThatThrownBy(() -> Discovery.dns("localhost", 0))
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  void dnsService_srvRecords_returnsHostsAndPorts() throws IOException {
    try (SmallNameServer server = new SmallNameServer("a.test:7400", "b.test:7401")) {
      Discovery records = new ServiceRecords(server.url(), "_raft._tcp.orders.test");

      assertThat(records.find()).containsExactlyInAnyOrder("a.test:7400", "b.test:7401");
    }
  }

  @Test
  void dnsService_noSuchName_throws() throws IOException {
    try (SmallNameServer server = new SmallNameServer()) {
      assertThatThrownBy(() -> new ServiceRecords(server.url(), "_raft._tcp.orders.test").find())
          .isInstanceOf(IOException.class)
          .hasMessageContaining("_raft._tcp.orders.test");
    }
  }

  /** Files as saved on Windows or edited by hand. */
  @Test
  void file_isReadEachTime() throws IOException {
    Path file = root.resolve("members.txt");
    Discovery discovery = Discovery.file(file);
    assertThatThrownBy(discovery::find).isInstanceOf(NoSuchFileException.class);

    Files.writeString(file, "\uFEFF# members\r\n\r\n a:1 \r\nb:2");
    assertThat(discovery.find()).containsExactly("a:1", "b:2");
    Files.writeString(file, "c:3\n");
    assertThat(discovery.find()).containsExactly("c:3");
  }
}
