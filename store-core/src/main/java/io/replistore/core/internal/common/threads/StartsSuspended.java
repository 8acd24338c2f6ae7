package io.replistore.core.internal.common.threads;

/**
 * Marks a listener whose watcher starts suspended. Suspending it after the registration would be
 * too late, because a listener may be called before that returns.
 */
public interface StartsSuspended {}
