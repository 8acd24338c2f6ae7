package io.replistore.gateway.service.flow;

import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.translate.ErrorMapping;

/** Logs the responses that cannot be sent, because clients often retry them silently. */
public final class ResponseWarnings {
  private static final Log log = Slf4jLog.of(ResponseWarnings.class);

  private final LogThrottle tooLarge = new LogThrottle();
  private final LogThrottle unread = new LogThrottle();

  ResponseWarnings() {}

  /** Logs {@code failure} if it rejects a response for its size. */
  public void onFailure(Throwable failure) {
    if (ErrorMapping.unwrapped(failure) instanceof ResponseTooLargeException e
        && tooLarge.isDue()) {
      log.warn(
          "rejecting a response that is too large (logged once a minute): at least {} bytes, limit"
              + " {}; request fewer keys, use RangeStream, or raise the heap and the store's"
              + " responseBytesMax",
          e.atLeastBytes(),
          e.maximumBytes());
    }
  }

  /** Logs that a response was dropped because others hold the send budget. */
  public void onBudgetUsedUp() {
    if (unread.isDue()) {
      log.warn(
          "rejecting large responses (logged once a minute): unread ones hold the gateway's"
              + " responseBytesMax; look for clients that do not read, request fewer keys at a"
              + " time, or give the server more heap");
    }
  }
}
