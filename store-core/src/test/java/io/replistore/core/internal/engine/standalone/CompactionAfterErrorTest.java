package io.replistore.core.internal.engine.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.engine.compaction.AutoCompactor;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Auto-compaction that fails once. */
class CompactionAfterErrorTest {
  private final ManualTicker ticker = new ManualTicker();

  @Test
  void transientOutOfMemory_compactsAtTheNextCheck() {
    try (LocalState state = TestState.open(new InMemoryStorage(), ticker)) {
      LocalLog log =
          new LocalLog(
              state, term -> OptionalLong.empty(), new CallerRunsDispatcher(state.ticker()));
      AtomicBoolean isShort = new AtomicBoolean(true);
      Proposer proposer =
          proposal -> {
            if (isShort.getAndSet(false)) {
              throw new OutOfMemoryError("Java heap space");
            }
            return log.propose(proposal);
          };
      AutoCompactor.start(
          AutoCompaction.keepRevisions(1), state, proposer, () -> true, Duration.ofSeconds(1));
      Op.Put put = new Op.Put(Bytes.utf8("a"), Bytes.utf8("1"), PutOptions.DEFAULT);
      for (int i = 0; i < 10; i++) {
        log.propose(new Proposal(new Command.Put(put, 0), Duration.ofSeconds(1))).join();
      }

      // The manual clock throws what the system clock only logs.
      assertThatThrownBy(() -> ticker.advance(Duration.ofMinutes(5)))
          .isInstanceOf(OutOfMemoryError.class);
      ticker.advance(Duration.ofMinutes(5));

      assertThat(state.store().meta().compactRevision()).isEqualTo(10);
    }
  }
}
