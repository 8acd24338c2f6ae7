package io.replistore.raft.internal.io.transport.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.internal.io.transport.call.CallFailedException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a link to an address, or its connection attempt, ends. */
class PeerLinkTest {
  private final ManualTicker ticker = new ManualTicker();
  private final List<Boolean> mayReconnectAtMiss = new ArrayList<>();
  private final PeerLink link =
      new PeerLink(new SlowPort(), "a:1", new Book(), ticker, PeerLink.Observer.NONE);

  private final class Book implements AddressBook {
    @Override
    public Optional<RemoteMember> find(String member) {
      return Optional.of(new RemoteMember(member, ""));
    }

    @Override
    public void onMissed(String member, RemoteMember there) {
      mayReconnectAtMiss.add(link.current() == null);
    }
  }

  /** Never connects. */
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

  /** A miss that follows the next attempt's success would count for as long as that one lasts. */
  @Test
  void call_attemptFails_missIsRecordedBeforeTheNextCanStart() throws CallFailedException {
    call();

    Objects.requireNonNull(link.current()).onClosed("connection refused");

    assertThat(mayReconnectAtMiss).containsExactly(false);
    assertThat(link.current()).isNull();
  }

  @Test
  void endIfIdle_callIsPending_staysOpen() throws CallFailedException {
    call();

    assertThat(link.endIfIdle()).isFalse();
    call();
  }

  /** Otherwise the call would wait forever, because an ended link is no longer swept. */
  @Test
  void endIfIdle_callComesLater_isRejectedAsNotSent() {
    assertThat(link.endIfIdle()).isTrue();

    assertThatExceptionOfType(CallFailedException.class)
        .isThrownBy(this::call)
        .matches(failure -> failure.reason() == Reason.NOT_SENT);
  }
}
