package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start checks before it writes to the data directory, and what it leaves there. */
@NeedsSockets
class StartFilesTest {
  @TempDir Path directory;

  private final List<Integer> ports = LoopbackPorts.free(2);

  private StoreServer open(String scheme, String... more) {
    String peer = scheme + "://127.0.0.1:" + ports.get(0);
    List<String> flags = new ArrayList<>(List.of(more));
    flags.add("--data-dir=" + directory.resolve("data"));
    flags.add("--listen-peer-urls=" + peer);
    flags.add("--initial-advertise-peer-urls=" + peer);
    flags.add("--listen-client-urls=" + scheme + "://127.0.0.1:" + ports.get(1));
    return StoreServer.open(Flags.of(flags, Map.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "peer-"})
  void open_unusableCertificate_writesNothing(String prefix) throws IOException {
    Path file = Files.writeString(directory.resolve("bad.pem"), "no certificate");
    String[] flags = {
      prefix.isEmpty() ? "--peer-auto-tls" : "--auto-tls",
      "--" + prefix + "cert-file=" + file,
      "--" + prefix + "key-file=" + file,
      "--" + prefix + "trusted-ca-file=" + file
    };

    assertThatThrownBy(() -> open("https", flags))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("bad.pem");
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @Test
  void open_etcdHasRunOnOurDirectory_explainsTheRemedyAndThenKeepsEtcdOut() throws IOException {
    Path member = directory.resolve("data/member");
    open("http").close();
    Files.delete(member); // as in a directory of 0.2.0
    Files.createDirectories(member.resolve("snap"));

    assertThatThrownBy(() -> open("http"))
        .hasMessageContainingAll("both store-server and etcd", "move " + member);

    Files.move(member, directory.resolve("aside"));
    open("http").close();
    open("http").close();
    assertThat(member).isRegularFile().content().contains("etcd cannot read");
  }
}
