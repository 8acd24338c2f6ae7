package io.replistore.history;

import io.replistore.api.watch.Event;
import java.util.List;

/**
 * The events of one revision.
 *
 * @param events in order, without previous entries
 * @param seen when a watcher first received it
 */
record Change(long revision, List<Event> events, long seen) {}
