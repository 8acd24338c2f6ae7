package io.replistore.api.internal;

import io.replistore.api.coordination.FencingToken;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.lease.LeaseId;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * Creates exceptions with messages that only the store needs. Their constructors are private,
 * because a public one could never change. Only for Replistore's own modules: it may change in any
 * release.
 */
public final class ExceptionVariants {
  private ExceptionVariants() {}

  /** An exception whose message masks {@code actual}, which may be a secret. */
  public static InvalidArgumentException withMaskedValue(
      String name, String actual, String requirement) {
    try {
      Constructor<InvalidArgumentException> constructor =
          InvalidArgumentException.class.getDeclaredConstructor(
              String.class, String.class, String.class, String.class);
      constructor.setAccessible(true);
      return constructor.newInstance(name, actual, MessageText.MASK, requirement);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the constructor has changed", e);
    }
  }

  /** A rejection whose message has that of {@code cause} only after {@code mask} was applied. */
  public static ConfigRejectedException withMaskedReason(
      String subject, Throwable cause, UnaryOperator<String> mask) {
    try {
      Constructor<ConfigRejectedException> constructor =
          ConfigRejectedException.class.getDeclaredConstructor(
              String.class, Throwable.class, UnaryOperator.class);
      constructor.setAccessible(true);
      return constructor.newInstance(subject, cause, mask);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the constructor has changed", e);
    }
  }

  /** A timeout whose message states that {@code holder} is the lease of the caller's session. */
  public static AcquireTimeoutException heldByOwnSession(
      Duration timeout, String name, LeaseId holder, String instance, FencingToken token) {
    try {
      Constructor<AcquireTimeoutException> constructor =
          AcquireTimeoutException.class.getDeclaredConstructor(
              Duration.class,
              String.class,
              LeaseId.class,
              String.class,
              FencingToken.class,
              boolean.class);
      constructor.setAccessible(true);
      return constructor.newInstance(timeout, name, holder, instance, token, true);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the constructor has changed", e);
    }
  }
}
