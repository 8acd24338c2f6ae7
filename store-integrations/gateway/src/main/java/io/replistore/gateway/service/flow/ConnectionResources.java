package io.replistore.gateway.service.flow;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What one client connection holds.
 *
 * @param isAdmitted whether its client needs no login while authentication is disabled
 * @param requests memory for small requests, from their first byte until their response
 * @param uploads the same for large requests, which wait for it
 * @param backlog memory for what has arrived of the waiting requests
 * @param watches memory for what may stay for ever: watches, streams and lock waiters
 * @param streams the number of its streams and lock waiters
 * @param readsStopNotice whether its probes have asked to be notified before the gateway stops
 */
public record ConnectionResources(
    boolean isAdmitted,
    ClientMemory.Account requests,
    UploadQueue.Lane uploads,
    ClientMemory.Account backlog,
    ClientMemory.Account watches,
    AtomicInteger streams,
    AtomicBoolean readsStopNotice) {
  /** Creates the resources of new connections. */
  public interface Factory {
    ConnectionResources open(boolean isAdmitted);
  }

  /** Returns a factory of connections that share budgets of these sizes. */
  public static Factory sharing(long pendingBytesMax, long watchBytesMax) {
    String remedy =
        "retry later, send fewer large requests at a time (connectionCallsMax makes clients wait),"
            + " or give the server more heap";
    ClientMemory requests = new ClientMemory("pendingBytesMax", pendingBytesMax, remedy);
    UploadQueue uploads = new UploadQueue(pendingBytesMax, remedy);
    ClientMemory watches =
        new ClientMemory(
            "watchBytesMax",
            watchBytesMax,
            "cancel unused watches, streams and lock requests, or give the server more heap");
    return isAdmitted ->
        new ConnectionResources(
            isAdmitted,
            requests.account(),
            uploads.lane(),
            requests.backlog(),
            watches.account(),
            new AtomicInteger(),
            new AtomicBoolean());
  }
}
