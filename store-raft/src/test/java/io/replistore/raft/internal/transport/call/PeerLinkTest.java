package io.replistore.raft.internal.transport.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.transport.ConnectionListener;
import io.replistore.raft.internal.transport.Frame;
import io.replistore.raft.internal.transport.NetworkPort;
import io.replistore.raft.internal.transport.RemoteMember;
import io.replistore.raft.internal.transport.call.CallFailedException.Reason;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a link to an address ends. */
class PeerLinkTest {
  private final ManualTicker ticker = new ManualTicker();
  private final PeerLink link =
      new PeerLink(new SlowPort(), "a:1", name -> Optional.of(new RemoteMember(name, "")), ticker);

  /** Never gets to anybody. */
  private static final class SlowPort implements NetworkPort {
    @Override
    public void connect(RemoteMember to, ConnectionListener listener) {}

    @Override
    public void close() {}
  }

  private void call() throws CallFailedException {
    Frame frame = new Frame(Frame.Kind.REQUEST, 1, 1, new byte[0]);
    long deadline = ticker.nanos() + Duration.ofSeconds(1).toNanos();
    link.call(frame, new PendingCall(deadline, new IgnoredResponse()));
  }

  @Test
  void endIfIdle_callWaits_continues() throws CallFailedException {
    call();

    assertThat(link.endIfIdle()).isFalse();
    call();
  }

  /** Otherwise it would wait for ever: nobody looks after a link that has ended. */
  @Test
  void endIfIdle_callComesLater_isRejectedAsNotSent() {
    assertThat(link.endIfIdle()).isTrue();

    assertThatExceptionOfType(CallFailedException.class)
        .isThrownBy(this::call)
        .matches(failure -> failure.reason() == Reason.NOT_SENT);
  }
}
