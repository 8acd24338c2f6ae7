package io.replistore.core.internal.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.StoreLimits;
import io.replistore.api.Term;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.cluster.Role;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.common.health.DataCheck;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.StandaloneHost;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long a scheduled backup waits for a corruption check that never finishes. */
class BackupCheckWaitTest {
  private static final Duration EVERY = Duration.ofHours(2);
  private static final Duration SECOND = Duration.ofSeconds(1);

  @TempDir Path directory;
  private final ManualTicker clock = new ManualTicker();
  private final LocalState state =
      TestState.open(
          new InMemoryStorage(),
          clock,
          StoreLimits.DEFAULT,
          new StandaloneHost() {
            @Override
            public DataCheck dataCheck() {
              return new EndlessCheck();
            }
          });
  private int checks;
  private Role role = Role.LEADER;
  private int keepLast = 100;

  private final class EndlessCheck implements DataCheck {
    @Override
    public CompletableFuture<Void> compare() {
      checks++;
      return new CompletableFuture<>();
    }

    @Override
    public boolean isDisputed() {
      return false;
    }
  }

  @AfterEach
  void close() {
    state.close();
  }

  private BackupJob schedule(BackupFolder folder) {
    Map<String, Object> values = Map.of("name", "orders", "term", new Term(1), "history", 1L);

    ClusterState leader =
        Proxies.of(
            ClusterState.class,
            null,
            (method, args) ->
                method.getName().equals("role") ? role : values.get(method.getName()));
    LocalReader reader =
        new LocalReader(state, timeout -> CompletableFuture.completedFuture(null), leader, SECOND);

    BackupCreator creator = new BackupCreator(state, reader, leader, SECOND);
    BackupSchedule schedule =
        BackupSchedule.DEFAULT.every(EVERY).keepLast(keepLast).keepDaily(0).keepWeekly(0);
    BackupJob job =
        new BackupJob(creator, leader, clock, folder, schedule, Runnable::run, () -> {});
    job.start();
    return job;
  }

  @Test
  void checkStartsAhead_andTheBackupWaitsTenSeconds() throws IOException {
    BackupFolder folder = new BackupFolder(directory);
    schedule(folder);

    clock.advance(Duration.ofSeconds(9));
    assertThat(checks).isEqualTo(1);
    assertThat(folder.list()).isEmpty();
    clock.advance(SECOND);
    assertThat(folder.list()).hasSize(1);

    clock.advance(EVERY.minusMinutes(14));
    assertThat(checks).isEqualTo(2);
    clock.advance(Duration.ofMinutes(14).plusSeconds(9));
    assertThat(folder.list()).hasSize(1);
    clock.advance(SECOND);
    assertThat(folder.list()).hasSize(2);
  }

  @Test
  void noLeaderLivesUntilTheFirstBackup_itBecomesLate_andNoLongerWaits() throws IOException {
    BackupFolder folder = new BackupFolder(directory);
    for (int leaders = 0; leaders < 4_000 && folder.list().isEmpty(); leaders++) {
      BackupJob job = schedule(folder);
      clock.advance(Duration.ofSeconds(9));
      job.close();
    }

    assertThat(folder.list()).hasSize(1);
  }

  @Test
  void memberThatIsElectedAfterItsStart_takesOverWithinSeconds() {
    role = Role.FOLLOWER;
    BackupJob job = schedule(new BackupFolder(directory));
    clock.advance(SECOND);
    role = Role.LEADER;
    clock.advance(SECOND);

    assertThat(job.status().isInCharge()).isTrue();
  }

  @Test
  void uncheckedBackup_replacesNoOlderOne_untilTheNextIsDue() throws IOException {
    keepLast = 1;
    BackupFolder folder = new BackupFolder(directory);
    schedule(folder);
    clock.advance(Duration.ofMinutes(30));
    var first = folder.list();

    clock.advance(EVERY);
    assertThat(folder.list()).hasSize(2).containsAll(first);
    clock.advance(EVERY);
    assertThat(folder.list()).hasSize(2).doesNotContainAnyElementsOf(first);
  }

  @Test
  void leadersChangeFasterThanTheCheck_keepTheSchedule() throws IOException {
    BackupFolder folder = new BackupFolder(directory);
    for (int leaders = 0; leaders < 25; leaders++) {
      BackupJob job = schedule(folder);
      clock.advance(Duration.ofMinutes(10));
      job.close();
    }

    assertThat(folder.list()).hasSize(3);
  }
}
