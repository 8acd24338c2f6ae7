package io.replistore.api.registry;

/**
 * Is notified when the state of a registration changes.
 *
 * <ul>
 *   <li>Notifications: each state that differs from the previous one. If the state changes rapidly,
 *       intermediate states may be skipped.
 *   <li>Thread: one of the store's listener threads; one call at a time. (In an in-memory store
 *       with a manual clock: the thread that caused the change, before its call returns.)
 *   <li>Blocking: allowed; it delays the next call of this listener only.
 *   <li>Exceptions: logged and otherwise ignored.
 *   <li>Last call: {@link Registration.State#REPLACED} or {@link Registration.State#CLOSED}.
 * </ul>
 */
@FunctionalInterface
public interface RegistrationListener {
  /** Called with the new {@code state} of the registration. */
  void onState(Registration.State state);
}
