package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.NeedsPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Notifications without the launcher; {@link ProgramIT} covers those with it. */
@NeedsPrograms
@EnabledOnOs(OS.LINUX)
class SystemdTest {
  @TempDir Path directory;

  @Test
  void start_withoutTheLauncher_notifiesAndNamesTheSettingOfTheDropIn() throws Exception {
    assumeTrue(NotifySocket.isInstalled("systemd-notify"));
    ProcessBuilder java = ServerProcess.java();

    try (NotifySocket socket = NotifySocket.open(directory, java);
        ServerProcess server = ServerProcess.start(java, directory, "http")) {
      await().until(() -> socket.messages().toString().contains("READY=1"));
      assertThat(server.stop()).isZero();

      await().until(() -> socket.messages().toString().contains("STOPPING=1"));
      assertThat(server.output()).contains("NotifyAccess=all").doesNotContain("cannot notify");
      assertThat(Files.readAllLines(Path.of("systemd", "store-server.conf")))
          .contains("NotifyAccess=all");
    }
  }

  @Test
  void start_notificationFails_servesAndWarns() throws Exception {
    ProcessBuilder java = ServerProcess.java();
    java.environment().put("NOTIFY_SOCKET", directory.resolve("missing").toString());

    try (ServerProcess server = ServerProcess.start(java, directory, "http")) {
      await().until(() -> server.output().contains("cannot notify systemd; set Type=exec"));
      assertThat(server.stop()).isZero();
    }
  }
}
