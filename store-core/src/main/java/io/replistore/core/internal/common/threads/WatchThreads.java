package io.replistore.core.internal.common.threads;

import java.util.concurrent.Executor;

/**
 * The executors for watcher turns. An application listener may block its thread, so the library's
 * own watches have separate threads. Watchers that are far behind are also separated from those
 * that keep up.
 *
 * <p>An executor may run a turn on any thread but never inside {@code execute}, and must outlive
 * the hub. The same executor may be used more than once.
 *
 * @param own runs library handlers, which do not block
 * @param ownBehind runs library handlers that are far behind
 * @param listeners runs application listeners
 * @param listenersBehind runs application listeners that are far behind
 * @param relays runs the gateway's handlers, which do not block, but may be very many
 * @param relaysBehind runs the gateway's handlers that are far behind
 * @param callerRuns whether turns run only on threads that call into the store
 */
public record WatchThreads(
    Executor own,
    Executor ownBehind,
    Executor listeners,
    Executor listenersBehind,
    Executor relays,
    Executor relaysBehind,
    boolean callerRuns) {}
