package io.replistore.client.internal.route;

import io.replistore.api.error.StoreException;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.client.internal.route.Prober.Probe;
import io.replistore.client.internal.transport.Address;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Rejection;
import io.replistore.client.internal.transport.Transport;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.time.Ticker;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One address, with its connection and the results of its probes. Only used on the loop. */
public final class Endpoint {
  /** After so many probes without a response, it is unusable. */
  private static final int MISSES_UNUSABLE = 2;

  /** After so many, the connection may be half open, and is replaced. */
  private static final int MISSES_RECONNECT = 5;

  /** Receiving this much during a probe explains its delay. Small responses prove no leader. */
  private static final int DOWNLOAD_BYTES_MIN = 4 << 10;

  /** What its last probes have shown. The names are those of {@code LocalHealth}. */
  public enum State {
    SERVING,
    REJECTED,
    NO_QUORUM,
    UNREACHABLE
  }

  /** Is notified of results. */
  interface Observer {
    /** Returns whether the endpoint seems behind, so that a linearizable probe is to follow. */
    boolean onProbed(
        Endpoint endpoint, ResponseHeader header, Position.Floor floor, boolean isLinearizable);

    /** Whether no endpoint serves reliably. */
    boolean isSearching();

    /** False for a standby, which may be of another cluster and must not replace the token. */
    boolean mayLogInAt(Endpoint endpoint);

    /** Its state may have changed. Must schedule the next probe. */
    void onChanged(Endpoint endpoint);
  }

  private final Address address;
  private final Transport transport;
  private final Login login;
  private final Position position;
  private final Observer observer;
  private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2));
  private final Prober prober;
  private final Redialer redialer;
  private final List<Link> draining = new ArrayList<>();

  private @Nullable Link link;

  /** It has served, but no probe has checked its next connection yet. */
  private boolean isReconnecting;

  /** The gateway at the other end of the connection still serves, but has announced its stop. */
  private boolean isStopping;

  /** Its member responds to probes from its own data, but is behind or stalled. */
  private boolean isUnready;

  private boolean isSlow;

  private State state = State.UNREACHABLE;
  private @Nullable Throwable failure;
  private ResponseHeader last = ResponseHeader.getDefaultInstance();
  private @Nullable Ticket ticket;
  private String namespace = "";
  private ClusterIdentity cluster = ClusterIdentity.NONE;

  private int misses;
  private int timeouts;
  private long responses;

  /** Identifies the probe in flight, if its result still counts. */
  private @Nullable Object probing;

  private boolean isClosed;
  private Ticker.Timer timer = () -> {};
  private Ticker.Timer reconnection = () -> {};

  Endpoint(
      Address address, Transport transport, Login login, Position position, Observer observer) {
    this.address = address;
    this.transport = transport;
    this.login = login;
    this.position = position;
    this.observer = observer;
    this.prober = new Prober(transport, login);
    this.redialer = new Redialer(transport.loop(), new Replacement());
  }

  public Address address() {
    return address;
  }

  public State state() {
    return state;
  }

  /** Why it is not serving; null if it is, or before the first result. */
  public @Nullable Throwable failure() {
    return failure;
  }

  /** Describes why it should not be used. The libraries' texts for TLS mismatches get a remedy. */
  public String problem() {
    if (isLastResort() && failure == null) {
      return isStopping ? "the gateway is stopping" : "its member is not ready";
    }
    if (isSlow && failure == null && !isSuspect()) {
      return "its member has a slow disk";
    }
    String text =
        failure != null
            ? String.valueOf(failure.getMessage())
            : isReconnecting ? "the connection was closed" : "it does not respond in time";
    if (text.contains("PKIX") && !text.contains("validity check failed")) {
      return "its certificate is not from a trusted CA; give its CA to ClientTls (" + text + ")";
    }
    if (text.contains("TLS negotiation") || text.contains("not an SSL/TLS record")) {
      return text + " (the server may not use TLS)";
    }
    return text.contains("Network closed") && last.getClusterId() == 0
        ? text + " (the server may need https)"
        : text;
  }

  /** The header of its last successful probe; all zero before. */
  public ResponseHeader lastHeader() {
    return last;
  }

  /** As of its last probe that succeeded, or that lacked only a login. */
  ClusterIdentity cluster() {
    return cluster;
  }

  /** Identifies the namespace that it serves to this client; empty for the whole store. */
  String namespace() {
    return namespace;
  }

  /** Null unless its last successful probe has confirmed that it deduplicates writes. */
  @Nullable Ticket ticket() {
    return ticket;
  }

  /** Reads a gateway's replies to a call. */
  void onReplies(Connection over, Map<String, String> replies) {
    if (replies.containsKey(ExtensionNames.STOPPING) && uses(over) && !isStopping) {
      isStopping = true;
      redialer.start();
      observer.onChanged(this);
    }
    // Only a probe may change the history, because the router must agree to that.
    Ticket newer = Ticket.in(replies);
    if (newer != null && ticket != null && newer.history() == ticket.history()) {
      ticket = newer;
    }
  }

  /** Null unless a call would be sent at once. */
  public @Nullable Connection connection() {
    return link != null && !isReconnecting && link.connection().isOpen() ? link.connection() : null;
  }

  /** The calls on {@link #connection}, which must not be null. */
  Link link() {
    return Objects.requireNonNull(link);
  }

  boolean hasCalls() {
    return (link != null && link.hasCalls()) || draining.stream().anyMatch(Link::hasCalls);
  }

  private boolean uses(@Nullable Connection connection) {
    return link != null && link.connection().equals(connection);
  }

  /** Whether any endpoint that responds is to be preferred. */
  boolean isSuspect() {
    return misses > 0 || timeouts >= 2 || isReconnecting || isLastResort();
  }

  /** Whether its gateway has asked the client to use another one. */
  boolean isLastResort() {
    return isStopping || isUnready;
  }

  /** Whether its member serves, but has a slow disk. */
  boolean isSlow() {
    return isSlow;
  }

  /** A request that needed the leader got a response. */
  void onResponse() {
    responses++;
    timeouts = 0;
  }

  /** A request has timed out. A former connection does not count: it may reach another member. */
  void onTimeout(Connection over) {
    if (uses(over) && ++timeouts == 2) {
      observer.onChanged(this);
    }
  }

  /** The same for a request that was rejected for lack of a leader. */
  void onNoLeader(Connection over, CallFailure cause) {
    if (uses(over) && state == State.SERVING) {
      fail(State.NO_QUORUM, cause);
    }
  }

  /** It gets the traffic again, so earlier timeouts no longer count. */
  void onChosen() {
    timeouts = 0;
  }

  /** Makes it unusable until its next successful probe. */
  void fail(State reason, Throwable cause) {
    state = reason;
    failure = cause;
    isReconnecting = false;
    reconnection.cancel();
    if (reason == State.NO_QUORUM && !isClosed) {
      redialer.start();
    }
    observer.onChanged(this);
  }

  Duration nextBackoff() {
    return backoff.next();
  }

  void probeIn(Duration delay) {
    timer.cancel();
    timer = transport.loop().schedule(delay, this::probe);
  }

  void probe() {
    if (probing != null || isClosed) {
      return;
    }
    timer.cancel();
    Connection known = link == null ? null : link.connection();
    BooleanSupplier hasServed = servesFromNow(known);
    CompletableFuture<Void> probed =
        known == null ? connect().thenCompose(this::probeFirst) : probe(known, prober.timeout());
    Object identity = new Object();
    probing = identity;
    var _ =
        probed.whenComplete((done, error) -> {
          if (!identity.equals(probing)) {
            return; // Its connection has been replaced.
          }
          probing = null;
          if (error == null) {
            redialer.runIf(isLastResort());
            observer.onChanged(this);
          } else {
            onProbeFailed(Futures.cause(error), known == null, hasServed.getAsBoolean());
          }
        });
  }

  private BooleanSupplier servesFromNow(@Nullable Connection over) {
    if (over == null) {
      return () -> false;
    }
    long responsesBefore = responses;
    long bytesBefore = over.receivedBytes();
    return () ->
        responses > responsesBefore || over.receivedBytes() - bytesBefore >= DOWNLOAD_BYTES_MIN;
  }

  private CompletableFuture<Connection> connect() {
    AtomicReference<Connection> own = new AtomicReference<>();
    return transport
        .connect(address, () -> onLost(own.get()))
        .whenComplete((fresh, error) -> own.set(fresh));
  }

  private CompletableFuture<Void> probeFirst(Connection fresh) {
    if (isClosed || link != null) {
      fresh.close();
      return CompletableFuture.completedFuture(null);
    }
    link = new Link(fresh, transport.loop());
    return probe(fresh, Prober.CONNECT_TIMEOUT);
  }

  /** Proxies end healthy connections routinely, so only a failure to reconnect is an outage. */
  private void onLost(@Nullable Connection lost) {
    if (!uses(lost)) {
      return;
    }
    boolean wasServing = state == State.SERVING && !isReconnecting;
    Runnable giveUp = () -> fail(State.UNREACHABLE, new IOException("the connection was closed"));
    drain(false);
    if (wasServing) {
      probing = null;
      reconnection = transport.loop().schedule(Prober.PROBE_TIMEOUT, giveUp);
      redialer.restartAfter(Prober.PROBE_TIMEOUT.dividedBy(2));
      observer.onChanged(this);
    } else {
      giveUp.run();
    }
  }

  /** Logs in only after a response, or a dead endpoint would hold up the login of all others. */
  private CompletableFuture<Void> probe(Connection over, Duration timeout) {
    if ((state != State.SERVING || isReconnecting) && observer.mayLogInAt(this)) {
      login.checkToken(over);
    }
    String token = login.token();
    Position.Floor floor = position.floor();
    CompletableFuture<Probe> first = prober.send(over, false, timeout);
    return first
        .whenComplete((probe, error) -> recordCluster(error))
        .handle((probe, error) -> needsSecondProbe(error, token))
        .thenCompose(isNeeded ->
            isNeeded
                ? logIn(over).thenCompose(done -> probeOnce(over, false))
                : first.thenCompose(probe -> accept(over, probe, floor, false)));
  }

  /** The token is valid in only one cluster, but the endpoints of all must count in the vote. */
  private void recordCluster(@Nullable Throwable error) {
    if (error != null
        && Futures.cause(error) instanceof CallFailure call
        && call.rejection().needsLogin()) {
      cluster = ClusterIdentity.in(call.replies()).orElse(cluster);
    }
  }

  private boolean needsSecondProbe(@Nullable Throwable error, String token) {
    if (!observer.mayLogInAt(this)) {
      return false;
    }
    if (error == null) {
      return login.isNeeded();
    }
    Rejection rejection = CallFailure.rejectionOf(error);
    if (rejection.needsLogin() && !login.invalidate(token, rejection)) {
      throw Objects.requireNonNull(login.rejection());
    }
    return rejection.needsLogin();
  }

  private CompletableFuture<Void> logIn(Connection over) {
    redialer.stop(); // The server has responded, and a login may be slow.
    return login.isNeeded() ? login.run(over) : CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<Void> probeOnce(Connection over, boolean isLinearizable) {
    Position.Floor floor = position.floor();
    return prober
        .send(over, isLinearizable, prober.timeout())
        .thenCompose(probe -> accept(over, probe, floor, isLinearizable));
  }

  private CompletableFuture<Void> accept(
      Connection over, Probe probe, Position.Floor floor, boolean isLinearizable) {
    if (!uses(over)) {
      return CompletableFuture.completedFuture(null);
    }
    state = State.SERVING;
    failure = null;
    isReconnecting = false;
    reconnection.cancel();
    isStopping |= probe.isStopping();
    isUnready = probe.isUnready();
    isSlow = probe.isSlow();
    last = probe.header();
    ticket = probe.ticket();
    namespace = probe.namespace();
    cluster = new ClusterIdentity(last.getClusterId(), ticket == null ? 0 : ticket.history());
    misses = 0;
    if (!isUnready) {
      backoff.reset(); // Otherwise the search continues, and must not get faster.
    }
    return observer.onProbed(this, last, floor, isLinearizable) && !isLinearizable
        ? probeOnce(over, true)
        : CompletableFuture.completedFuture(null);
  }

  private void onProbeFailed(Throwable cause, boolean wasConnecting, boolean hasServed) {
    Rejection rejection = CallFailure.rejectionOf(cause);
    boolean isBusy = rejection == Rejection.TIMED_OUT || rejection == Rejection.OVERLOADED;
    // A failed member or proxy may keep its connections open, and respond with any error.
    boolean isBroken =
        cause instanceof CallFailure && rejection == Rejection.UNKNOWN && connection() != null;
    if (isBroken || (rejection == Rejection.TIMED_OUT && !hasServed)) {
      redialer.start();
    }
    if (state == State.SERVING && (rejection.needsLogin() || (isBusy && hasServed))) {
      observer.onChanged(this); // Only the probe has failed.
    } else if (rejection == Rejection.NO_LEADER) {
      misses = 0;
      fail(State.NO_QUORUM, cause);
    } else if (cause instanceof StoreException) {
      fail(State.REJECTED, cause);
    } else if (isBusy && ++misses < MISSES_UNUSABLE && state == State.SERVING) {
      observer.onChanged(this);
    } else {
      if (connection() == null || wasConnecting || misses >= MISSES_RECONNECT) {
        drain(true);
      }
      fail(isTls(cause) ? State.REJECTED : State.UNREACHABLE, cause);
    }
  }

  private static boolean isTls(@Nullable Throwable cause) {
    return cause != null && (cause instanceof SSLException || isTls(cause.getCause()));
  }

  /** Gives up the connection, but not its calls. The next probe connects again. */
  void drain(boolean isSuspect) {
    if (link != null) {
      draining.removeIf(Link::isClosed);
      draining.add(link);
      link.drain(isSuspect);
      link = null;
      isStopping = false;
      isUnready = false;
      isReconnecting = state == State.SERVING;
    }
  }

  /** Fails the calls in flight. */
  void close() {
    isClosed = true;
    probing = null;
    timer.cancel();
    reconnection.cancel();
    redialer.stop();
    drain(false);
    draining.forEach(Link::close);
  }

  private final class Replacement implements Redialer.Owner {
    @Override
    public boolean isWanted() {
      return observer.isSearching();
    }

    @Override
    public boolean isUrgent() {
      return !isLastResort() || state != State.SERVING;
    }

    @Override
    public CompletableFuture<Connection> connect() {
      return Endpoint.this.connect();
    }

    @Override
    public CompletableFuture<Boolean> serves(Connection candidate) {
      return prober.serves(candidate);
    }

    @Override
    public void adopt(Connection candidate) {
      drain(true);
      link = new Link(candidate, transport.loop());
      probing = null;
      probe();
    }
  }
}
