package io.replistore.spring.internal.store;

import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Reports a startup failure that the store caused, without a stack trace. */
public final class StoreFailureAnalyzer extends AbstractFailureAnalyzer<StoreException> {
  private static final String STORE_BEAN = "replistore";

  @Override
  protected @Nullable FailureAnalysis analyze(Throwable rootFailure, StoreException cause) {
    boolean isOfOpening =
        cause instanceof InvalidConfigException
            || cause instanceof AddressInUseException
            || cause instanceof DataDirectoryInUseException
            || isOfStoreBean(rootFailure);
    if (!isOfOpening) {
      return null; // The application's own request failed, so the stack trace is useful.
    }
    return new FailureAnalysis(
        "The store could not be opened: " + describe(cause), actionFor(cause), cause);
  }

  private static String describe(StoreException cause) {
    return cause instanceof InvalidConfigException invalid
        ? "%s=\"%s\" %s".formatted(invalid.option(), invalid.value(), invalid.reason())
        : StoreException.describe(cause);
  }

  private static boolean isOfStoreBean(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(cause ->
            cause instanceof BeanCreationException creation
                && STORE_BEAN.equals(creation.getBeanName()));
  }

  private static String actionFor(StoreException cause) {
    if (cause instanceof InvalidConfigException) {
      return "Correct the configuration. For tests and development, set"
          + " replistore.mode=memory.";
    }
    if (cause instanceof AddressInUseException || cause instanceof DataDirectoryInUseException) {
      return "Stop the other process, or give this instance its own address and data directory:"
          + " replistore.address, replistore.data-directory.";
    }
    return "See the documentation of " + cause.getClass().getSimpleName() + ".";
  }
}
