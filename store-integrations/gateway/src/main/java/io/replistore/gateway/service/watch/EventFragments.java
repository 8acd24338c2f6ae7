package io.replistore.gateway.service.watch;

import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.gateway.shaded.etcd.MvccPb;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.translate.WatchMessages;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits events into responses of about 1 MiB, since many clients reject more than 4 MiB. The
 * events of one revision stay together, unless the client has enabled fragmentation.
 */
final class EventFragments {
  private static final int BYTES_MAX = 1 << 20;

  /** An event's heap overhead beyond its keys and values. */
  private static final int EVENT_OVERHEAD_BYTES = 200;

  private final boolean fragments;
  private final List<Part> parts = new ArrayList<>();
  private WatchResponse.Builder open = WatchResponse.newBuilder();
  private int openBytes;
  private long bytes;
  private Revision reached = Revision.ZERO;

  /**
   * A response without its header.
   *
   * @param revision the revision up to which the client then has all events
   */
  record Part(WatchResponse.Builder response, Revision revision) {}

  private EventFragments(boolean fragments) {
    this.fragments = fragments;
  }

  /** The responses for {@code signal}; none if they exceed {@code bytesMax}. */
  static List<Part> of(WatchSignal.Events signal, boolean fragments, long bytesMax) {
    EventFragments made = new EventFragments(fragments);
    for (Event event : signal.events()) {
      made.add(event);
      if (made.bytes > bytesMax) {
        return List.of();
      }
    }
    made.cut(signal.revision(), false);
    return made.parts;
  }

  private void add(Event event) {
    MvccPb.Event message = WatchMessages.event(event);
    int size = message.getSerializedSize();
    boolean isFull = openBytes > 0 && openBytes + size > BYTES_MAX;
    boolean isSameRevision = event.revision().equals(reached);
    if (isFull && (fragments || !isSameRevision)) {
      cut(reached, isSameRevision);
    }
    open.addEvents(message);
    openBytes += size;
    bytes += EVENT_OVERHEAD_BYTES + size;
    reached = event.revision();
  }

  private void cut(Revision revision, boolean continues) {
    parts.add(new Part(open.setFragment(continues), revision));
    open = WatchResponse.newBuilder();
    openBytes = 0;
  }
}
