package io.replistore.spring;

import io.replistore.api.Revision;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigRejection;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * Opens configuration views for beans. Local data is normally good enough to start with. It is not
 * on a new member, which would start with the defaults, or if it is invalid, which the cluster may
 * have corrected meanwhile. In these cases this waits for the cluster, but not indefinitely: the
 * quorum may need this instance and those that are started after it.
 */
final class ConfigStartup {
  private static final Logger log = LoggerFactory.getLogger(ConfigStartup.class);

  /** The revision of a store that has never been written to. */
  private static final Revision EMPTY_STORE = Revision.of(1);

  private final Duration timeout;
  private final boolean failFast;

  /** After one timeout, further views do not delay the start again. */
  private volatile boolean hasTimedOut;

  ConfigStartup(Duration timeout, boolean failFast) {
    this.timeout = timeout;
    this.failFast = failFast;
  }

  /** Does not fail the start, since values can only be put while the application runs. */
  private static final class NoValuesException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    NoValuesException(RuntimeException cause) {
      super("no values are stored, and the defaults are rejected: " + cause.getMessage(), cause);
    }
  }

  <T> ConfigView<T> open(Coordination coordination, String prefix, ConfigReader<T> reader) {
    ConfigView<T> view = coordination.config(prefix, values -> read(reader, values));
    boolean isUsable = current(view).filter(now -> now.revision().isAfter(EMPTY_STORE)).isPresent();
    if (isUsable || !awaitReady(view) || !failFast || current(view).isPresent()) {
      return view;
    }
    RuntimeException cause = view.rejected().map(ConfigRejection::cause).orElse(null);
    if (cause == null || cause instanceof NoValuesException) {
      return view;
    }
    view.close();
    throw new IllegalStateException(
        "the configuration under \""
            + prefix
            + "\" is invalid, and no earlier valid one is known: "
            + cause.getMessage()
            + ". Correct it through a running instance, or start with replistore.config.fail-fast=false",
        cause);
  }

  private static <T> T read(ConfigReader<T> reader, ConfigValues values) {
    try {
      return reader.read(values);
    } catch (RuntimeException e) {
      throw values.names().isEmpty() ? new NoValuesException(e) : e;
    }
  }

  /** The configuration in effect; empty if no valid one is known. */
  static <T> Optional<ConfigVersion<T>> current(ConfigView<T> view) {
    try {
      return Optional.of(view.current());
    } catch (UnavailableException e) {
      return Optional.empty();
    }
  }

  private boolean awaitReady(ConfigView<?> view) {
    try {
      view.ready().get(hasTimedOut ? 0 : timeout.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      hasTimedOut |= e instanceof TimeoutException;
      log.warn(
          "starting without the cluster's configuration; it takes effect once this member has"
              + " caught up prefix={} reason={}",
          view.prefix(),
          StoreException.describe(NestedExceptionUtils.getMostSpecificCause(e)));
    }
    return false;
  }
}
