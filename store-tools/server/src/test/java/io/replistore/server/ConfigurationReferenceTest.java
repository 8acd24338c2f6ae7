package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.ConfigurationReference;
import io.replistore.core.InMemoryOptions;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayLimits;
import io.replistore.raft.Discovery;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.testing.TestClusterOptions;
import java.io.File;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every flag is documented, and every option of the modules that the server is built on. */
class ConfigurationReferenceTest {
  @ParameterizedTest
  @ValueSource(
      classes = {
        RaftStoreConfig.Builder.class,
        TlsConfig.class,
        Discovery.class,
        StoreLimits.Builder.class,
        AutoCompaction.class,
        BackupSchedule.class,
        GatewayConfig.Builder.class,
        GatewayLimits.class,
        GatewayAuth.class,
        InMemoryOptions.class,
        TestClusterOptions.class
      })
  void builderOptions_areDocumented(Class<?> type) throws Exception {
    ConfigurationReference.assertListsOptionsOf(type);
  }

  @Test
  void optionRecordsOfTheApi_areDocumented() throws Exception {
    Path sources = ConfigurationReference.ROOT.resolve("store-api/src/main/java");
    List<String> files;
    try (Stream<Path> tree = Files.walk(sources)) {
      files =
          tree.map(file -> sources.relativize(file).toString())
              .filter(file -> file.endsWith("Options.java"))
              .toList();
    }

    assertThat(files).isNotEmpty();
    for (String file : files) {
      String name = file.replace(".java", "").replace(File.separatorChar, '.');
      ConfigurationReference.assertListsOptionsOf(Class.forName(name));
    }
  }

  @Test
  void flags_areDocumented() throws Exception {
    ConfigurationReference.assertLists(
        "## `store-server` flags", flags("USED", "REJECTED", "IGNORED", "OBSOLETE"));
    ConfigurationReference.assertLists("### Rejected flags", flags("REJECTED"));
    ConfigurationReference.assertLists("### Ignored flags", flags("IGNORED", "OBSOLETE"));
  }

  private static List<String> flags(String... groups) throws ReflectiveOperationException {
    List<String> flags = new ArrayList<>();
    for (String group : groups) {
      Field field = KnownFlags.class.getDeclaredField(group);
      field.setAccessible(true);
      ((Set<?>) field.get(null)).forEach(name -> flags.add("--" + name));
    }
    return flags;
  }
}
