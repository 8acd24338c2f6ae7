package io.replistore.core.internal.common.threads;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;

/**
 * A report of a long-running call.
 *
 * @param entry the frame at which it entered application code
 * @param seconds its duration so far
 * @param waiting what is waiting for it to return
 * @param thread the name of its thread
 * @param others the number of other calls covered by this report
 * @param tasksWaiting the number of tasks waiting for a free thread
 */
record LongCall(
    String entry, long seconds, String waiting, String thread, int others, int tasksWaiting) {
  private static final Log log = Slf4jLog.of(LongCall.class);

  void warn() {
    log.warn(
        "a call has not returned seconds={} at={} waiting={} thread={} others={} tasksWaiting={}",
        seconds,
        entry,
        waiting,
        thread,
        others,
        tasksWaiting);
  }
}
