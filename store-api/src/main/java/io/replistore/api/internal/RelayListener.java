package io.replistore.api.internal;

import io.replistore.api.watch.WatchListener;

/**
 * A listener that serves a client of the gateway. It never blocks, and handles the end of its
 * watch. A member calls it on threads that the application's listeners cannot occupy.
 */
@FunctionalInterface
public interface RelayListener extends WatchListener {}
