package io.replistore.raft.internal.io.transport.call;

import io.replistore.core.internal.common.time.Sweep;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.internal.io.transport.call.CallFailedException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends calls to other members and serves theirs. Only opening and closing block. */
public final class Peers implements AutoCloseable {
  /** How often all calls are checked for timeouts, instead of a timer for each. */
  private static final Duration SWEEP = Duration.ofMillis(100);

  /** The same while there are no calls. */
  private static final Duration IDLE_SWEEP = Duration.ofSeconds(1);

  private static final Duration TIMEOUT_MAX = Duration.ofDays(1);

  /** A backlog of this size takes 50 ms on a link of 10 Mbit/s. */
  private static final long BACKLOG_BYTES_MIN = 64 << 10;

  private final AddressBook addresses;
  private final RequestHandler handler;
  private final Ticker ticker;
  private final FailureLog failures;
  private final NetworkPort port;
  private final Map<String, PeerLink> links = new ConcurrentHashMap<>();

  /** Second links, for requests that must not wait behind a backlog on the first. */
  private final Map<String, PeerLink> bypasses = new ConcurrentHashMap<>();

  /** Links to addresses whose member is unknown. */
  private final Map<String, PeerLink> linksByAddress = new ConcurrentHashMap<>();

  private final Presence presence = new Presence();
  private final AtomicLong ids = new AtomicLong();
  private final Sweep sweep;
  private final Sweep idleSweep;
  private volatile List<String> kept = List.of();
  private volatile Consumer<Absence> onAbsent = _ -> {};
  private volatile boolean closed;

  private Peers(
      Network network,
      LocalMember local,
      AddressBook addresses,
      RequestHandler handler,
      Ticker ticker) {
    this.addresses = addresses;
    this.handler = handler;
    this.ticker = ticker;
    failures = new FailureLog(ticker);
    sweep = new Sweep(ticker, SWEEP, this::endExpired, this::hasPending);
    idleSweep = new Sweep(ticker, IDLE_SWEEP, this::endIdle, () -> !closed);
    port = network.open(local, from -> accept(local, from));
  }

  /**
   * Opens the port of a member.
   *
   * @param addresses where the other members are
   * @param handler handles the requests of other members
   * @param ticker for deadlines
   */
  public static Peers open(
      Network network,
      LocalMember local,
      AddressBook addresses,
      RequestHandler handler,
      Ticker ticker) {
    Peers opened = new Peers(network, local, addresses, handler, ticker);
    opened.idleSweep.start();
    return opened;
  }

  private ConnectionListener accept(LocalMember local, String from) {
    PeerLink link = links.get(from);
    if (link != null) {
      link.endBackoff();
      if (kept.contains(from)) {
        link.connect();
      }
    }
    return new ServerConnection(from, handler, failures, local.isNameTaken(), presence);
  }

  /**
   * Sends a request to {@code member}. The requests of one thread to one member arrive in their
   * order, as long as the connection is not interrupted.
   *
   * @param body not copied; must not be modified
   * @param listener gets the result, exactly once, unless this throws
   * @throws CallFailedException if the request was not sent
   */
  public void call(String member, int type, byte[] body, Duration timeout, CallListener listener)
      throws CallFailedException {
    call(link(member), type, body, timeout, listener);
  }

  /**
   * Like {@link #call}, for a request that needs no response and may be lost. Returns false if
   * {@code member} is not connected, so that the request certainly never arrives.
   */
  public boolean sendNotice(String member, int type, byte[] body) {
    ClientConnection running = connectionTo(member);
    return running != null
        && running.sendNotice(new Frame(Frame.Kind.REQUEST, type, Frame.NOTICE_ID, body));
  }

  /** Connects to {@code members} now, and whenever one of them connects or disconnects. */
  public void keepConnected(List<String> members) {
    kept = members;
    if (!closed) {
      members.forEach(member -> link(member).connect());
    }
  }

  public boolean isConnected(String member) {
    ClientConnection running = connectionTo(member);
    return running != null && running.isOpen();
  }

  private @Nullable ClientConnection connectionTo(String member) {
    PeerLink link = links.get(member);
    return link == null ? null : link.current();
  }

  /** Whether a request to {@code member} may have to wait for large ones that were sent before. */
  public boolean hasBacklog(String member) {
    return backlogBytes(member) >= BACKLOG_BYTES_MIN;
  }

  /** The size of the requests to {@code member} that are not known to have arrived. */
  public long backlogBytes(String member) {
    ClientConnection running = connectionTo(member);
    return running == null ? 0 : running.backlogBytes();
  }

  /**
   * Like {@link #call}, but a backlog is bypassed on a second connection. The request may therefore
   * overtake earlier ones.
   */
  public void callUrgently(
      String member, int type, byte[] body, Duration timeout, CallListener listener)
      throws CallFailedException {
    PeerLink link =
        hasBacklog(member)
            ? bypasses.computeIfAbsent(member, key -> newLink(key, PeerLink.Observer.NONE))
            : link(member);
    call(link, type, body, timeout, listener);
  }

  /**
   * Sends a request to whichever member of the cluster is at {@code address}. Such a connection is
   * closed when it has no pending calls.
   */
  public void callAt(String address, int type, byte[] body, Duration timeout, CallListener listener)
      throws CallFailedException {
    RemoteMember anybody = new RemoteMember(address, "");
    PeerLink link =
        linksByAddress.computeIfAbsent(
            address,
            key ->
                new PeerLink(
                    port, key, name -> Optional.of(anybody), ticker, PeerLink.Observer.NONE));
    call(link, type, body, timeout, listener);
  }

  private void call(PeerLink link, int type, byte[] body, Duration timeout, CallListener listener)
      throws CallFailedException {
    if (closed) {
      throw new CallFailedException(Reason.NOT_SENT, "closed");
    }
    Duration bounded = timeout.compareTo(TIMEOUT_MAX) > 0 ? TIMEOUT_MAX : timeout;
    Frame frame = new Frame(Frame.Kind.REQUEST, type, ids.incrementAndGet(), body);
    link.call(frame, new PendingCall(ticker.nanos() + bounded.toNanos(), listener));
    if (closed) {
      // This object may have been closed just before the call was added to the link.
      link.close();
    }
    sweep.start(bounded.compareTo(IDLE_SWEEP) < 0 ? bounded : IDLE_SWEEP);
  }

  private PeerLink link(String member) {
    PeerLink link = links.get(member);
    return link != null ? link : links.computeIfAbsent(member, key -> newLink(key, presence));
  }

  private PeerLink newLink(String member, PeerLink.Observer observer) {
    return new PeerLink(port, member, addresses, ticker, observer);
  }

  /**
   * Calls {@code listener} on the network thread when the last connection with a member has ended,
   * and after each failed attempt to open another. Replaces the previous listener.
   */
  public void whenAbsent(Consumer<Absence> listener) {
    onAbsent = listener;
  }

  /** Whether connecting has shown {@code member} to be {@code ConnectFailure.NOT_RUNNING}. */
  public boolean isNotRunning(String member) {
    PeerLink link = links.get(member);
    return link != null && link.isNotRunning();
  }

  /** Whether the last attempt to connect to {@code member} was {@code ConnectFailure.CLOSED}. */
  public boolean closesConnections(String member) {
    PeerLink link = links.get(member);
    return link != null && link.closesConnections();
  }

  /** The reason, if connections to {@code member} are {@code ConnectFailure.REJECTED}. */
  public Optional<String> rejection(String member) {
    return Optional.ofNullable(links.get(member)).flatMap(PeerLink::rejection);
  }

  /** See {@link NetworkPort#ownThread}. */
  public Optional<Executor> ownThread() {
    return port.ownThread();
  }

  /** See {@link PeerLink#suspect}. */
  public void suspect(String member) {
    linksTo(member).forEach(PeerLink::suspect);
  }

  private Stream<PeerLink> linksTo(String member) {
    return Stream.of(links.get(member), bypasses.get(member)).filter(Objects::nonNull);
  }

  /** Closes the connections to a member, if there are any. */
  public void disconnect(String member) {
    linksTo(member)
        .map(PeerLink::current)
        .filter(Objects::nonNull)
        .forEach(running -> running.close("no longer needed"));
  }

  private void endExpired() {
    forEach(ClientConnection::sweep);
  }

  private void endIdle() {
    endExpired();
    linksByAddress.values().removeIf(PeerLink::endIfIdle);
  }

  private boolean hasPending() {
    for (PeerLink link : allLinks()) {
      ClientConnection running = link.current();
      if (running != null && running.hasPending()) {
        return true;
      }
    }
    return false;
  }

  private List<PeerLink> allLinks() {
    List<PeerLink> all = new ArrayList<>(links.values());
    all.addAll(bypasses.values());
    all.addAll(linksByAddress.values());
    return all;
  }

  private void forEach(Consumer<ClientConnection> action) {
    for (PeerLink link : allLinks()) {
      ClientConnection running = link.current();
      if (running != null) {
        action.accept(running);
      }
    }
  }

  /** Closes all connections; pending calls fail. */
  @Override
  public void close() {
    closed = true;
    port.close();
    allLinks().forEach(PeerLink::close);
  }

  /** A period without an open connection to or from a member. */
  public final class Absence {
    private final String member;

    private Absence(String member) {
      this.member = member;
    }

    public String member() {
      return member;
    }

    /** Whether no connection has opened since, however briefly. */
    public boolean lasts() {
      return equals(presence.absences.get(member)) && presence.isAbsent(member);
    }

    /** Connects once more, and runs {@code action} if the member's process seems to have ended. */
    public void ifRefused(Runnable action) {
      link(member).ifRefused(action);
    }
  }

  /**
   * Reconnects as soon as a connection ends in either direction, so that only a member which cannot
   * be reached stays absent.
   */
  private final class Presence implements PeerLink.Observer, ServerConnection.Observer {
    /** The number of open connections from each member that has any. */
    final Map<String, Integer> incoming = new ConcurrentHashMap<>();

    final Map<String, Absence> absences = new ConcurrentHashMap<>();

    boolean isAbsent(String member) {
      return !isConnected(member) && !incoming.containsKey(member);
    }

    @Override
    public void onOpened(String member) {
      incoming.merge(member, 1, Integer::sum);
      absences.remove(member);
    }

    @Override
    public void onReached(String member) {
      absences.remove(member);
    }

    @Override
    public void onClosed(String member) {
      if (incoming.computeIfPresent(member, (key, open) -> open > 1 ? open - 1 : null) == null) {
        onLost(member);
      }
    }

    @Override
    public void onLost(String member) {
      if (!closed && kept.contains(member)) {
        PeerLink link = link(member);
        link.endBackoff();
        link.connect();
        onMissed(member);
      }
    }

    @Override
    public void onMissed(String member) {
      if (isAbsent(member)) {
        onAbsent.accept(absences.computeIfAbsent(member, Absence::new));
      }
    }
  }
}
