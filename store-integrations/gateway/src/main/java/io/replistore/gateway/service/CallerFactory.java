package io.replistore.gateway.service;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.service.flow.ConnectionResources;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Gives each client its view of the store. */
public final class CallerFactory {
  private static final Log log = Slf4jLog.of(CallerFactory.class);

  private static final Pattern BEARER = Pattern.compile("^bearer +", Pattern.CASE_INSENSITIVE);
  private static final Duration TIMEOUT_MIN = Duration.ofMillis(1);

  /** The longest timeout that a store accepts. */
  private static final Duration TIMEOUT_MAX = Duration.ofDays(1);

  private final Function<List<X509Certificate>, ReplicatedStore> stores;
  private final Executor executor;
  private final Duration timeoutMax;
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private volatile @Nullable Known last;

  /** A store and its async API on our threads; most clients share one. */
  private record Known(ReplicatedStore store, AsyncStore async, AsyncStore direct) {}

  /**
   * The arguments apply to every caller.
   *
   * @param stores selects the store for a certificate chain
   * @param executor builds responses
   * @param timeoutMax the request timeout; clients may only shorten it
   */
  public CallerFactory(
      Function<List<X509Certificate>, ReplicatedStore> stores,
      Executor executor,
      Duration timeoutMax) {
    this.stores = stores;
    this.executor = executor;
    this.timeoutMax = timeoutMax;
  }

  /** The client's certificate chain, its own first; empty without TLS. */
  public static List<X509Certificate> certificates(@Nullable SSLSession session) {
    if (session == null) {
      return List.of();
    }
    try {
      return Arrays.stream(session.getPeerCertificates()).map(X509Certificate.class::cast).toList();
    } catch (SSLPeerUnverifiedException e) {
      return List.of();
    }
  }

  /** A caller with this metadata; {@code timeout} is its deadline, if it sent one. */
  public Caller of(
      Optional<Duration> timeout,
      boolean needsLeader,
      Optional<String> token,
      List<X509Certificate> certificates,
      ConnectionResources connection) {
    return of(timeout, needsLeader, token, certificates, connection, Extensions.none());
  }

  /** The same with extensions. */
  public Caller of(
      Optional<Duration> timeout,
      boolean needsLeader,
      Optional<String> token,
      List<X509Certificate> certificates,
      ConnectionResources connection,
      Extensions extensions) {
    Known store = known(stores.apply(certificates));
    Duration clientTimeout = limited(timeout.orElse(TIMEOUT_MAX), TIMEOUT_MAX);
    return new Caller(
        store.store(),
        store.async(),
        store.direct(),
        limited(clientTimeout, timeoutMax),
        clientTimeout,
        needsLeader,
        token.map(shown -> BEARER.matcher(shown).replaceFirst("")),
        certificates,
        connection,
        extensions,
        null,
        null);
  }

  private Known known(ReplicatedStore store) {
    Known known = last;
    if (known == null || !known.store().equals(store)) {
      known = new Known(store, store.async(executor), store.async(Runnable::run));
      last = known;
      if (!MemberExtensions.of(known.direct()).isMember() && !hasWarned.getAndSet(true)) {
        log.warn(
            "the gateway's store is a client or a wrapper, so clients cannot retry writes safely or drain a full store;"
                + " serve a member, or let the wrapper return the member's async(executor) store={}",
            store.getClass().getName());
      }
    }
    return known;
  }

  private static Duration limited(Duration wanted, Duration max) {
    if (wanted.compareTo(TIMEOUT_MIN) < 0) {
      // The deadline has passed: the client is gone, and the response does not matter.
      return TIMEOUT_MIN;
    }
    return wanted.compareTo(max) < 0 ? wanted : max;
  }
}
