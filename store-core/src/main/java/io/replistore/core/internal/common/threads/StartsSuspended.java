package io.replistore.core.internal.common.threads;

/**
 * Marks a listener whose watcher starts suspended. Suspending it after the registration would be
 * too late, because a listener may be called before that returns.
 *
 * <p>The listener must only hand the signal over, because it may be called on any thread and under
 * the watcher's lock. Resuming it delivers a queued signal at once: otherwise a reader that polls
 * without waiting would get one signal per round, however many are queued.
 */
public interface StartsSuspended {}
