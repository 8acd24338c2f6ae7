package io.replistore.api.coordination;

/**
 * Is notified when a session has ended, or when a held resource is lost.
 *
 * <ul>
 *   <li>Notification: the first reason, exactly once; immediately if the loss occurred before the
 *       listener was added. {@code isAlive} and {@code isHeld} already return false when the
 *       listener is called.
 *   <li>Thread: one of the store's listener threads. (In an in-memory store with a manual clock:
 *       the thread whose call caused or detected the loss, before that call returns.)
 *   <li>Order: several listeners are called in no particular order.
 *   <li>Blocking: allowed, and so are calling the store and closing locks, sessions and similar
 *       resources. A blocked call delays nothing else.
 *   <li>Exceptions: logged and otherwise ignored.
 * </ul>
 *
 * <pre>{@code
 * session.onLost(reason -> worker.stop());
 * }</pre>
 */
@FunctionalInterface
public interface LossListener {
  /** Called when the session has ended, or the held resource is lost. */
  void onLost(LossReason reason);
}
