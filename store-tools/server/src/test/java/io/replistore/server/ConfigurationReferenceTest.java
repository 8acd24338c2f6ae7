package io.replistore.server;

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
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every flag is documented, and every option of the modules that the server is built on. */
class ConfigurationReferenceTest {
  private static final String SERVER = "docs/etcd/server.md";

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
  void flags_areDocumented() throws Exception {
    ConfigurationReference.assertLists(
        SERVER, "## Flags", flags("USED", "REJECTED", "IGNORED", "OBSOLETE"));
    ConfigurationReference.assertLists(SERVER, "### Rejected flags", flags("REJECTED"));
    ConfigurationReference.assertLists(SERVER, "### Ignored flags", flags("IGNORED", "OBSOLETE"));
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
