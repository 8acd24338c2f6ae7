package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupOptions;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.Remains;
import io.replistore.api.error.AnswerTooLargeException;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.core.InMemoryStore;
import io.replistore.raft.testing.TestClusterOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that use the names of 0.3.0 keep working. */
@SuppressWarnings("deprecation")
class FormerNamesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir Path root;

  @Test
  void options_areThoseOfTheCurrentNames() {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("orders")
            .self("a", "127.0.0.1:7400")
            .dataDirectory(root)
            .discover(Discovery.of("127.0.0.1:7401"))
            .founders("a", "b")
            .neverFounds()
            .patience(MINUTE)
            .build();

    assertThat(config.peers()).containsOnlyKeys(MemberId.of("a"), MemberId.of("b"));
    assertThat(config.neverFounds()).isEqualTo(config.neverBootstraps()).isTrue();
    assertThat(config.patience()).isEqualTo(config.autopilotGracePeriod()).isEqualTo(MINUTE);
    assertThat(BackupOptions.DEFAULT.presentOnly().withHistory()).isFalse();
    assertThat(BackupSchedule.DEFAULT.changesEvery(MINUTE).incrementalEvery()).contains(MINUTE);
    assertThat(TestClusterOptions.DEFAULT.patience(MINUTE).toString())
        .contains("awaitTimeout=PT1M");
  }

  @Test
  void responseTooLarge_isCaughtByItsFormerName() {
    StoreLimits limits = StoreLimits.builder().answerBytesMax(200).build();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.limits(limits))) {
      store.kv().put("a", "1");
      store.kv().put("b", "2");

      assertThatThrownBy(() -> store.kv().range(KeyRange.all()))
          .isInstanceOfSatisfying(
              AnswerTooLargeException.class,
              e -> assertThat(e.maximumBytes()).isEqualTo(limits.answerBytesMax()));
    }
  }

  @Test
  void autopilotAndRecovery_work() {
    TcpCluster cluster = new TcpCluster(root, 1, o -> o.voters(1));
    try (ReplicatedStore store = RaftStore.open(cluster.config("a").build())) {
      store.cluster().awaitReady(MINUTE);
      Membership membership = store.cluster().membership();

      membership.holdArranging();
      assertThat(membership.arrangement().heldBy()).contains(MemberId.of("a"));
      assertThat(store.monitoring().arrangement().orElseThrow().votersWanted()).hasValue(1);
      membership.resumeArranging();
      assertThat(membership.autopilotStatus().pausedBy()).isEmpty();
      assertThatThrownBy(store.readOnly().cluster().membership()::holdArranging)
          .isInstanceOf(NotPermittedException.class);
    }

    Remains remains = RaftRecovery.inspect(cluster.directory("a"));

    assertThat(remains.founding()).isPresent();
    assertThatThrownBy(
            () -> RaftRecovery.foundAnew(cluster.config("a").build(), cluster.directory("a")))
        .isInstanceOf(MajorityAliveException.class);
  }

  @Test
  void implementationOfTheFormerName_servesTheCurrentOne() {
    for (Arrangement.Action action : Arrangement.Action.values()) {
      Arrangement former =
          new Arrangement(
              List.of(),
              OptionalInt.of(3),
              1,
              List.of(MemberId.of("d")),
              Optional.of(MemberId.of("a")),
              Optional.of(new Arrangement.Step(action, MemberId.of("b"))),
              "why",
              new Arrangement.Steps(2, 1, Optional.of(MINUTE)));
      Monitoring monitoring =
          new Monitoring() {
            @Override
            public Optional<Arrangement> arrangement() {
              return Optional.of(former);
            }
          };

      AutopilotStatus status = monitoring.autopilotStatus().orElseThrow();

      assertThat(status.next().orElseThrow().action())
          .hasToString(action.name().replace("TAKE_IN", "ADD_LEARNER"));
      assertThat(Arrangement.of(status)).isEqualTo(former);
    }
  }
}
