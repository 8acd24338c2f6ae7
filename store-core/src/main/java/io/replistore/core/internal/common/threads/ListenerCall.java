package io.replistore.core.internal.common.threads;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.FailedAssertions;

/** Calls listeners, mostly the application's, on shared threads. */
public final class ListenerCall {
  private static final Log log = Slf4jLog.of(ListenerCall.class);

  private ListenerCall() {}

  /**
   * Runs {@code call} and logs anything it throws, including errors such as a failed assertion,
   * because the thread is shared.
   *
   * @param listener describes the listener in the log
   */
  public static void run(String listener, Runnable call) {
    try {
      call.run();
    } catch (Throwable e) {
      FailedAssertions.current().add(e);
      log.warn("{} failed", listener, e);
    }
  }
}
