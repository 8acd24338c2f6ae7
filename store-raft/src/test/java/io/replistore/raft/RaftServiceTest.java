package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.RequestException;
import io.replistore.core.BackupFolder;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases without a gateway; {@code PlainServiceTest} runs a whole cluster. */
@NeedsSockets
class RaftServiceTest {
  @TempDir Path root;

  private Path file(String directory, String more) throws IOException {
    String text =
        """
        replistore.cluster=orders
        replistore.member=a
        replistore.address=127.0.0.1:%s
        replistore.data-directory=ROOT/%s
        %s
        """
            .formatted(LoopbackPorts.free(), directory, more.replace(" ", "\n"));
    return Files.writeString(
        root.resolve("orders.properties"),
        text.replace("ROOT", root.toString().replace('\\', '/')));
  }

  @ParameterizedTest
  @CsvSource({
    "replistore.gateway.lisen=x, did you mean replistore.gateway.listen?",
    "replistore.backup.every=1h, replistore.backup.directory",
    "replistore.gateway.listen-for-metrics=127.0.0.1:1, must be set together with",
    "replistore.gateway.console=true, needs io.replistore:store-gateway",
    "replistore.gateway.console=true replistore.gateway.tls.certificate=x, tls.private-key",
    "replistore.gateway.console=true replistore.gateway.root-password-file=hunter2, NoSuchFile",
    "replistore.gateway.console=true replistore.gateway.root-password-file=~hunter2, plain path",
    "replistore.gateway.console=true replistore.gateway.root-password-file=ROOT/orders.properties,"
        + " several lines"
  })
  void open_invalidProperty_isRejectedBeforeAnythingOpens(String lines, String message)
      throws IOException {
    Path file = file("data", lines);

    assertThatThrownBy(() -> RaftService.open(file))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("hunter2");
    assertThat(root.resolve("data")).doesNotExist();
  }

  @Test
  void open_customizer_setsOptionsAfterTheProperties() throws IOException {
    StoreLimits limits = StoreLimits.builder().valueBytesMax(4).build();

    try (RaftService service =
        RaftService.open(
            file("data", ""),
            builder -> builder.limits(limits).clusterName("customized"),
            Map.of("REPLISTORE_CLUSTER", "overridden"))) {
      assertThat(service.store().cluster().name()).isEqualTo("customized");
      assertThatThrownBy(() -> service.store().kv().put("key", "too long"))
          .isInstanceOf(RequestException.class);
    }
  }

  @Test
  void builderSettings_stillTreatTheServicePropertiesAsUnknown() throws IOException {
    Path file = file("data", "replistore.backup.directory=ROOT/backups");

    assertThatThrownBy(() -> RaftStoreConfig.builder().settings(file))
        .isInstanceOf(InvalidConfigException.class);
    RaftStoreConfig.builder().settings(Map.of("REPLISTORE_GATEWAY_LISTEN", "127.0.0.1:1"));
  }

  @Test
  void emptyBootstrap_earlierBackupsTurnUpLater_warnsUntilTheyAreMoved() throws IOException {
    String backups = "replistore.backup.directory=ROOT/backups replistore.backup.every=1s";
    try (RaftService lost = RaftService.open(file("lost", backups))) {
      lost.store().kv().put("key", "value");
      long made = made(lost.store());
      await().until(() -> made(lost.store()) >= made + 2);
      assertThat(lost.store().status().alarms()).doesNotContain(Alarm.DATA_SET_ASIDE);
    }
    String restore = backups + " replistore.restore-from=ROOT/backups";
    try (RaftService restored = RaftService.open(file("restored", restore))) {
      await().until(() -> made(restored.store()) >= 1);
      assertThat(restored.store().kv().get("key").utf8()).isEqualTo("value");
      assertThat(restored.store().status().alarms()).doesNotContain(Alarm.DATA_SET_ASIDE);
    }
    List<Path> earlier;
    try (Stream<Path> files = Files.list(root.resolve("backups"))) {
      earlier = files.toList();
    }

    try (RaftService empty = RaftService.open(file("empty", ""))) {
      ReplicatedStore store = empty.store();
      BackupFolder folder = new BackupFolder(root.resolve("backups"));
      store.maintenance().scheduleBackups(folder, o -> o.every(Duration.ofSeconds(1)));
      await().until(() -> store.status().alarms().contains(Alarm.DATA_SET_ASIDE));
      assertThat(store.cluster().isReady()).isTrue();
      assertThat(store.cluster().localHealth().reason()).contains("replistore.restore-from");

      for (Path file : earlier) {
        Files.deleteIfExists(file);
      }
      await().until(() -> !store.status().alarms().contains(Alarm.DATA_SET_ASIDE));
    }
  }

  private static long made(ReplicatedStore store) {
    return store.monitoring().scheduledBackups().get(0).made();
  }
}
