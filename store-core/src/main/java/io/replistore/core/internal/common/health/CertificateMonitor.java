package io.replistore.core.internal.common.health;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.CertificateStatus;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Raises alarms and logs warnings for certificates that expire. Open connections outlive their
 * certificates, so without this the first symptom would be a member that cannot rejoin.
 */
public final class CertificateMonitor implements AutoCloseable {
  private static final Log log = Slf4jLog.of(CertificateMonitor.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
  private static final Duration LOG_INTERVAL = Duration.ofDays(1);
  private static final Duration WARNING_MAX = Duration.ofDays(30);

  /** Automatic renewal is usually due with a third or a half of the lifetime left. */
  private static final int LIFETIME_PARTS = 5;

  private final MemberId self;
  private final Ticker ticker;
  private final Executor blocking;
  private final List<Source> sources = new CopyOnWriteArrayList<>();

  /** Calls the suppliers of contexts on {@code blocking}, as they may read files or a vault. */
  public CertificateMonitor(MemberId self, Ticker ticker, Executor blocking) {
    this.self = self;
    this.ticker = ticker;
    this.blocking = blocking;
  }

  /** Checks the certificates of {@code contexts} now, and then regularly. */
  public Subscription monitor(String use, Supplier<SSLContext> contexts) {
    Source source = new Source(use, contexts);
    sources.add(source);
    source.check();
    return () -> sources.remove(source);
  }

  public List<CertificateStatus> certificates() {
    return sources.stream().flatMap(source -> source.certificates.stream()).toList();
  }

  /** The alarms that are raised now. */
  public List<Alarm> alarms() {
    return certificates().stream().flatMap(one -> alarm(one, now()).stream()).toList();
  }

  private Instant now() {
    return Instant.ofEpochMilli(ticker.epochMillis());
  }

  private static Optional<Alarm> alarm(CertificateStatus certificate, Instant now) {
    Duration left = Duration.between(now, certificate.notAfter());
    if (left.isNegative()) {
      return Optional.of(Alarm.CERTIFICATE_EXPIRED);
    }
    Duration lifetime = Duration.between(certificate.notBefore(), certificate.notAfter());
    Duration warning = Collections.min(List.of(WARNING_MAX, lifetime.dividedBy(LIFETIME_PARTS)));
    return left.compareTo(warning) < 0 ? Optional.of(Alarm.CERTIFICATE_EXPIRING) : Optional.empty();
  }

  @Override
  public void close() {
    sources.clear();
  }

  private record Warning(CertificateStatus certificate, Alarm alarm) {}

  /** One supplier of contexts. Each check schedules the next, so they never overlap. */
  private final class Source {
    private final String use;
    private final Supplier<SSLContext> contexts;
    private volatile List<CertificateStatus> certificates = List.of();
    private Map<Warning, Instant> logged = Map.of();
    private @Nullable SSLContext inspected;
    private boolean isUnreadable;

    Source(String use, Supplier<SSLContext> contexts) {
      this.use = use;
      this.contexts = contexts;
    }

    void check() {
      try {
        refresh();
        warn();
      } finally {
        ticker.schedule(CHECK_INTERVAL, this::checkAgain);
      }
    }

    private void checkAgain() {
      try {
        if (sources.contains(this)) {
          blocking.execute(this::check);
        }
      } catch (RejectedExecutionException e) {
        // The store is closing.
      }
    }

    /** After a failure the last known certificates stay, so that their expiry is still reported. */
    @SuppressWarnings("ReferenceEquality") // a new context is how a supplier signals a change
    private void refresh() {
      try {
        SSLContext context = contexts.get();
        if (context != inspected) {
          certificates = ContextCertificates.of(use, context);
          inspected = context;
        }
        isUnreadable = false;
      } catch (Throwable e) { // the supplier is the application's
        if (!isUnreadable) {
          log.warn(
              "cannot check when the TLS certificates expire member={} use={} reason={}",
              self,
              use,
              StoreException.describe(e));
        }
        isUnreadable = true;
      }
    }

    private void warn() {
      Instant now = now();
      Map<Warning, Instant> current = new HashMap<>();
      for (CertificateStatus certificate : certificates) {
        alarm(certificate, now)
            .map(alarm -> new Warning(certificate, alarm))
            .ifPresent(warning -> current.put(warning, logIfDue(warning, now)));
      }
      logged = current;
    }

    /** Returns when {@code warning} was last logged. */
    private Instant logIfDue(Warning warning, Instant now) {
      Instant last = logged.get(warning);
      if (last != null && now.isBefore(last.plus(LOG_INTERVAL))) {
        return last;
      }
      CertificateStatus certificate = warning.certificate();
      log.warn(
          "a {} certificate {}; replace it, no restart is needed member={} use={} subject=\"{}\""
              + " notAfter={}",
          certificate.isAuthority() ? "CA" : "TLS",
          warning.alarm().isCritical() ? "has expired, so new connections fail" : "expires soon",
          self,
          use,
          certificate.subject(),
          certificate.notAfter());
      return now;
    }
  }
}
