package io.replistore.raft.internal.io.transport.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.Reasons;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An incoming connection over which another member sends requests. Reading pauses while too many
 * requests are pending. If the peer does not read the responses, the connection is closed.
 */
final class ServerConnection implements ConnectionListener {
  private static final int REQUESTS_MAX = 1_024;
  private static final long REQUEST_BYTES_MAX = 32L << 20;

  private final String member;
  private final RequestHandler handler;
  private final FailureLog failures;
  private final BooleanSupplier isNameTaken;
  private final Observer observer;
  private @Nullable SerialExecutor ordered;
  private volatile @Nullable Connection connection;

  @GuardedBy("this")
  private int requests;

  @GuardedBy("this")
  private long requestBytes;

  @GuardedBy("this")
  private boolean paused;

  /** Notified on the network thread when the connection from a member opens and closes. */
  interface Observer {
    void onOpened(String member);

    void onClosed(String member);
  }

  ServerConnection(
      String member,
      RequestHandler handler,
      FailureLog failures,
      BooleanSupplier isNameTaken,
      Observer observer) {
    this.observer = observer;
    this.member = member;
    this.isNameTaken = isNameTaken;
    this.handler = handler;
    this.failures = failures;
  }

  @Override
  public void onOpen(Connection opened) {
    connection = opened;
    observer.onOpened(member);
  }

  @Override
  public void onClosed(String reason) {
    if (connection != null) {
      connection = null;
      observer.onClosed(member);
    }
  }

  @Override
  public void onFrame(Frame frame) {
    if (isNameTaken.getAsBoolean()) {
      close("another instance runs with this name");
      return;
    }
    switch (frame.kind()) {
      case REQUEST -> onRequest(frame);
      case PING -> send(Frame.of(Frame.Kind.PONG));
      case PONG, RESPONSE, REJECTION -> close("unexpected response on an incoming connection");
    }
  }

  private void onRequest(Frame frame) {
    FrameReply reply = new FrameReply(frame.id());
    if (isHandledInline(frame, reply)) {
      return;
    }
    begin(frame);
    try {
      executorOf(frame).execute(() -> handle(frame, reply));
    } catch (RejectedExecutionException e) {
      finish(frame);
      reply.reject("too many queued requests");
    }
  }

  /** Only this thread adds ordered requests, so none can slip in after the check. */
  private boolean isHandledInline(Frame frame, FrameReply reply) {
    if (ordered != null && !ordered.isIdle() && handler.isOrdered(frame.type())) {
      return false;
    }
    try {
      return handler.handleInline(frame.type(), frame.body(), reply);
    } catch (RuntimeException | Error e) {
      fail(frame, e);
      return true;
    }
  }

  private void fail(Frame frame, Throwable cause) {
    // Close first: without memory, logging may fail too, and ordered requests would wait forever.
    close("a request failed");
    failures.failed(frame.type(), cause);
  }

  private Executor executorOf(Frame frame) {
    Executor pool = handler.executorOf(frame.type(), frame.body());
    if (!handler.isOrdered(frame.type())) {
      return pool;
    }
    if (ordered == null) {
      ordered = new SerialExecutor(pool);
    }
    return ordered;
  }

  private void handle(Frame frame, FrameReply reply) {
    try {
      handler.handle(frame.type(), frame.body(), reply);
    } catch (RuntimeException | Error e) {
      fail(frame, e);
    } finally {
      finish(frame);
    }
  }

  private synchronized void begin(Frame frame) {
    requests++;
    requestBytes += frame.length();
    update();
  }

  private synchronized void finish(Frame frame) {
    requests--;
    requestBytes -= frame.length();
    update();
  }

  @GuardedBy("this")
  private void update() {
    boolean isMuch = requests >= REQUESTS_MAX || requestBytes >= REQUEST_BYTES_MAX;
    boolean isLittle = requests <= REQUESTS_MAX / 2 && requestBytes <= REQUEST_BYTES_MAX / 2;
    Connection open = connection;
    if (open != null && (paused ? isLittle : isMuch)) {
      paused = !paused;
      open.setReading(!paused);
    }
  }

  private void send(Frame frame) {
    Connection open = connection;
    if (open != null && !open.send(frame)) {
      open.close("the other member is not reading responses");
    }
  }

  private void close(String reason) {
    Connection open = connection;
    if (open != null) {
      open.close(reason);
    }
  }

  private final class FrameReply implements RequestHandler.Reply {
    private final long id;
    private final AtomicBoolean replied = new AtomicBoolean();

    FrameReply(long id) {
      this.id = id;
    }

    @Override
    public String requester() {
      return member;
    }

    @Override
    public void respond(int type, byte[] body) {
      reply(new Frame(Frame.Kind.RESPONSE, type, id, body));
    }

    @Override
    public void reject(String reason) {
      reply(new Frame(Frame.Kind.REJECTION, 0, id, Reasons.encode(reason)));
    }

    private void reply(Frame frame) {
      if (id != Frame.NOTICE_ID && replied.compareAndSet(false, true)) {
        send(frame);
      }
    }
  }
}
