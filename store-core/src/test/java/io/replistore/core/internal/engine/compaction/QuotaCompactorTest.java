package io.replistore.core.internal.engine.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.Quota;
import io.replistore.core.internal.engine.state.StandaloneHost;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A leader whose history has nearly filled the quota. */
class QuotaCompactorTest {
  private static final long QUOTA_BYTES = 1 << 20;

  private final ManualTicker ticker = new ManualTicker();

  @AutoClose
  private final LocalState state =
      TestState.open(
          new InMemoryStorage(),
          ticker,
          StoreLimits.builder().quotaBytes(QUOTA_BYTES).build(),
          new StandaloneHost());

  private boolean isFailing = true;

  @Test
  void failingProposals_raiseTheAlarmUntilOneSucceeds() {
    Op.Put put = new Op.Put(Bytes.utf8("key"), Bytes.utf8("v".repeat(10_000)), PutOptions.DEFAULT);
    while (state.store().meta().size().liveBytes() < QUOTA_BYTES / 10 * 9) {
      apply(new Command.Put(put, 0));
    }
    try (QuotaCompactor compactor =
        new QuotaCompactor(
            state,
            new Quota(0),
            proposal -> propose(proposal.command()),
            timeout -> CompletableFuture.completedFuture(null),
            () -> true,
            Duration.ofSeconds(5))) {
      compactor.pollIfNear();

      ticker.advance(Duration.ofMinutes(6));
      assertThat(state.duties().alarms().get(Alarm.DUTY_OVERDUE))
          .contains("near its quota", "the leader has changed");

      isFailing = false;
      ticker.advance(Duration.ofSeconds(1));
      assertThat(state.duties().alarms()).isEmpty();
    }
  }

  private CompletableFuture<Outcome> propose(Command command) {
    return isFailing
        ? CompletableFuture.failedFuture(new IndeterminateException("the leader has changed"))
        : CompletableFuture.completedFuture(apply(command));
  }

  private Outcome apply(Command command) {
    long index = state.machine().appliedIndex() + 1;
    return state.machine().apply(List.of(new LogEntry(index, 1, command, true))).get(0);
  }
}
