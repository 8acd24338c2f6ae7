package io.replistore.raft.internal.data.propose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.wire.CommandCodec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LogQueueTest {
  private static final byte[] COMMAND = CommandCodec.encode(ProposerFixture.COMMAND);

  private final FakePort port = new FakePort();
  private final LogQueue log =
      new LogQueue(
          port, new NoClock(), MemberClock.of(new ManualTicker(), Runnable::run), Runnable::run);
  private final List<String> reported = new ArrayList<>();

  /**
   * Records each notification, then throws {@link OutOfMemoryError} if it is the {@code bad} one.
   */
  private record RecordingListener(String name, List<String> reported)
      implements LogQueue.Listener {
    @Override
    public boolean isQuick(Outcome outcome) {
      return isForCaller();
    }

    private void recordCall() {
      reported.add(name);
      if (name.equals("bad")) {
        throw new OutOfMemoryError("of the test");
      }
    }

    @Override
    public boolean setsDeadlines() {
      return false;
    }

    @Override
    public boolean isForCaller() {
      return !name.equals("forwarded");
    }

    @Override
    public void onApplied(Outcome outcome) {
      recordCall();
    }

    @Override
    public void onNotProposed(@Nullable StoreException failure) {
      recordCall();
    }

    @Override
    public void onUnknown(String reason) {
      recordCall();
    }
  }

  private void add(String... names) {
    log.addTogether(() -> {
      for (String name : names) {
        log.add(COMMAND, 1, new RecordingListener(name, reported));
      }
    });
  }

  @Test
  void onApplied_oneListenerFails_theOthersAreNotifiedAndTheNextEntryIsProposed() {
    add("bad", "good");
    add("next");
    assertThat(port.proposals).hasSize(1);

    assertThatCode(
            () -> port.lastProposal().applied(ProposerFixture.OUTCOME, ProposerFixture.OUTCOME))
        .doesNotThrowAnyException();

    assertThat(reported).containsExactly("bad", "good");
    assertThat(port.proposals).hasSize(2);
  }

  @Test
  void onAppliedInline_singleCommandAndEmptyQueue_notifiesAndFreesThePipeline() {
    add("only");

    assertThat(isNotifiedInline(ProposerFixture.OUTCOME)).isTrue();

    assertThat(reported).containsExactly("only");
    add("next");
    assertThat(port.proposals).hasSize(2);
  }

  @Test
  void onAppliedInline_moreWork_defersToAnotherThread() {
    add("first");
    add("second");
    add("third", "fourth");

    assertThat(isNotifiedInline(ProposerFixture.OUTCOME))
        .as("other commands are waiting")
        .isFalse();
    assertThat(reported).isEmpty();

    port.lastProposal().applied(ProposerFixture.OUTCOME);
    assertThat(isNotifiedInline(ProposerFixture.OUTCOME, ProposerFixture.OUTCOME)).isFalse();
    assertThat(reported).containsExactly("second");
  }

  @Test
  void onAppliedInline_slowListener_defersToAnotherThread() {
    add("forwarded");

    assertThat(isNotifiedInline(ProposerFixture.OUTCOME)).isFalse();
    assertThat(reported).isEmpty();
  }

  private boolean isNotifiedInline(Outcome... outcomes) {
    return port.lastProposal().listener().onAppliedInline(List.of(outcomes));
  }

  /** jraft fails all entries in one loop when the leader steps down. */
  @Test
  void onUnknown_listenersFail_nothingIsThrown() {
    add("bad", "good");

    assertThatCode(() -> port.lastProposal().listener().onUnknown("leadership was lost"))
        .doesNotThrowAnyException();

    assertThat(reported).containsExactly("bad", "good");
  }
}
