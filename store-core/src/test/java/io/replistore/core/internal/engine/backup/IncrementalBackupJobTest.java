package io.replistore.core.internal.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncrementalBackupJobTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Bytes KEY = Bytes.utf8("k");

  @TempDir Path directory;
  private final ManualTicker clock = new ManualTicker();
  private final LocalState state = TestState.open(new InMemoryStorage(), clock);

  @AfterEach
  void close() {
    state.close();
  }

  private void schedule(BackupFolder folder) {
    Map<String, Object> values =
        Map.of("role", Role.LEADER, "name", "orders", "term", new Term(1), "history", 1L);
    ClusterState leader =
        Proxies.of(ClusterState.class, null, (method, args) -> values.get(method.getName()));
    LocalReader reader =
        new LocalReader(state, timeout -> CompletableFuture.completedFuture(null), leader, MINUTE);
    BackupCreator creator = new BackupCreator(state, reader, leader, MINUTE);
    BackupSchedule schedule = BackupSchedule.DEFAULT.incrementalEvery(MINUTE);
    new BackupJob(creator, leader, clock, folder, schedule, Runnable::run, () -> {}).start();
  }

  private void apply(Command command) {
    long index = state.machine().appliedIndex() + 1;
    state.machine().apply(List.of(new LogEntry(index, 1, command, true)));
  }

  private void putAndWait() {
    apply(new Command.Put(new Op.Put(KEY, KEY, PutOptions.DEFAULT), 0));
    clock.advance(MINUTE);
  }

  @Test
  void clusterGetsItsIdAfterTheFirstBackup_takesAFullBackupForTheChangesToBuildOn()
      throws IOException {
    BackupFolder folder = new BackupFolder(directory.resolve("backups"));
    schedule(folder);
    clock.advance(Duration.ZERO);
    MemberEntry only = new MemberEntry(MemberId.of("here"), "127.0.0.1:7400", true);
    apply(new Command.BeginMemberChange(1, new MemberChange.Bootstrap(List.of(only), 7)));

    putAndWait();
    putAndWait();

    BackupArchive archive = new BackupArchive(folder, "orders");
    assertThat(archive.assemble(directory.resolve("file")).revision()).isEqualTo(Revision.of(3));
    assertThat(folder.list()).filteredOn(name -> name.endsWith(".changes")).hasSize(1);
  }
}
