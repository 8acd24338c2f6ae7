package io.replistore.raft.internal.io.transport.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.Frame;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** When the peer is considered down. */
class ClientConnectionTest {
  private final List<String> closed = new ArrayList<>();
  private long nanos;
  private long movedBytes;

  private ClientConnection open() {
    ClientConnection connection = connecting();
    onOpen(connection);
    return connection;
  }

  private ClientConnection connecting() {
    return new ClientConnection(
        new ClientConnection.End() {
          @Override
          public void onOpened() {}

          @Override
          public void onEnded(String reason) {}

          @Override
          public long nanos() {
            return nanos;
          }
        });
  }

  private void onOpen(ClientConnection connection) {
    connection.onOpen(
        new Connection() {
          @Override
          public boolean send(Frame frame) {
            return true;
          }

          @Override
          public long movedBytes() {
            return movedBytes;
          }

          @Override
          public void setReading(boolean reading) {}

          @Override
          public void close(String reason) {
            closed.add(reason);
          }
        });
  }

  /** Otherwise it would stay open forever: its link has ended, and nothing else references it. */
  @Test
  void close_isNotOpenYet_closesOnceItOpens() {
    ClientConnection connection = connecting();
    connection.close("not needed any more");
    assertThat(closed).isEmpty();

    onOpen(connection);

    assertThat(closed).containsExactly("not needed any more");
  }

  /** Regardless of its total duration. */
  @Test
  void sweep_callThatMakesProgress_getsMoreTime() throws CallFailedException {
    AtomicInteger parts = new AtomicInteger(1_000);
    List<CallFailedException.Reason> failures = new ArrayList<>();
    CallListener listener =
        new CallListener() {
          @Override
          public void onResponse(int type, byte[] body) {}

          @Override
          public Duration moreTime() {
            return parts.getAndDecrement() > 0 ? Duration.ofSeconds(1) : Duration.ZERO;
          }

          @Override
          public void onFailure(CallFailedException failure) {
            failures.add(failure.reason());
          }
        };
    ClientConnection connection = open();
    Frame frame = new Frame(Frame.Kind.REQUEST, 1, 1, new byte[0]);
    connection.call(frame, new PendingCall(nanos, listener));

    pass(connection, 1_000, 1);
    assertThat(failures).isEmpty();

    pass(connection, 1, 1);
    assertThat(failures).containsExactly(CallFailedException.Reason.TIMED_OUT);
  }

  /** Nothing else references the other calls any more. */
  @Test
  void sweepAndOnClosed_listenerThrows_othersAreNotifiedToo() throws CallFailedException {
    List<CallFailedException.Reason> failures = new ArrayList<>();
    CallListener listener =
        new CallListener() {
          @Override
          public void onResponse(int type, byte[] body) {}

          @Override
          public void onFailure(CallFailedException failure) {
            failures.add(failure.reason());
            throw new InternalError("for a moment");
          }
        };
    ClientConnection connection = open();
    for (int id = 0; id < 4; id++) {
      long deadline = nanos + TimeUnit.HOURS.toNanos(id / 2);
      Frame frame = new Frame(Frame.Kind.REQUEST, 1, id, new byte[0]);
      connection.call(frame, new PendingCall(deadline, listener));
    }

    connection.sweep();
    assertThat(failures).containsOnly(CallFailedException.Reason.TIMED_OUT).hasSize(2);

    failures.clear();
    connection.onClosed("closed");
    assertThat(failures).containsOnly(CallFailedException.Reason.LOST).hasSize(2);
  }

  private void pass(ClientConnection connection, int seconds, int bytesPerSecond) {
    for (int i = 0; i < seconds; i++) {
      nanos += TimeUnit.SECONDS.toNanos(1);
      movedBytes += bytesPerSecond;
      connection.sweep();
    }
  }

  @Test
  void sweep_noResponseButALargeFrameStillMoves_staysOpen() {
    ClientConnection connection = open();

    pass(connection, 60, 1 << 10);
    assertThat(closed).isEmpty();

    pass(connection, 60, 0);
    assertThat(closed).contains("the other member did not respond to a ping");
  }

  /** A paused peer leaves many calls without a response. */
  @Test
  void call_requestWasSent_isNotKeptUntilTheResponse() throws CallFailedException {
    ClientConnection connection = open();
    WeakReference<byte[]> request = callWithoutResponse(connection);

    await()
        .until(() -> {
          System.gc();
          return request.get() == null;
        });
    assertThat(connection.hasPending()).isTrue();
  }

  private WeakReference<byte[]> callWithoutResponse(ClientConnection connection)
      throws CallFailedException {
    byte[] body = new byte[1 << 20];
    connection.call(
        new Frame(Frame.Kind.REQUEST, 1, 1, body), new PendingCall(nanos, new IgnoredResponse()));
    return new WeakReference<>(body);
  }
}
