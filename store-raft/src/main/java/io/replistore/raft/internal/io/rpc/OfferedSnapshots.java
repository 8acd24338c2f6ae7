package io.replistore.raft.internal.io.rpc;

import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tracks the snapshots that this member has offered to others. jraft gives access to the snapshots
 * of all members in the JVM by number. This class ensures that only this member's snapshots can be
 * read through its address, and not those of another member, possibly of another cluster.
 */
public final class OfferedSnapshots {
  /** How many offers are remembered. That many members never need a snapshot at the same time. */
  private static final int OFFERS_MAX = 256;

  private static final Pattern URI = Pattern.compile("remote://.*/([0-9]{1,19})");

  private final Map<Long, Offer> offers = new LinkedHashMap<>();

  /** A snapshot that is offered to one member. */
  static final class Offer {
    private final Runnable onBegun;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final AtomicBoolean moved = new AtomicBoolean();

    private Offer(Runnable onBegun) {
      this.onBegun = onBegun;
    }

    private void onRequested() {
      moved.set(true);
      if (begun.compareAndSet(false, true)) {
        onBegun.run();
      }
    }

    /** Whether that member has requested a chunk since the last call. */
    boolean hasMoved() {
      return moved.getAndSet(false);
    }
  }

  /**
   * Registers a snapshot that this member is about to offer.
   *
   * @param onBegun called once, when the other member requests the first chunk; never if that
   *     member is unreachable
   */
  synchronized Offer onOffered(RpcRequests.InstallSnapshotRequest request, Runnable onBegun) {
    Offer offer = new Offer(onBegun);
    offers.put(readerId(request), offer);
    if (offers.size() > OFFERS_MAX) {
      offers.remove(offers.keySet().iterator().next());
    }
    return offer;
  }

  /**
   * Called when the offer in {@code request} got a response or failed. It is only kept, for late
   * requests, if the transfer started. Repeated offers to a lost member must not evict those that
   * other members are using.
   */
  synchronized void onOver(RpcRequests.InstallSnapshotRequest request) {
    offers.computeIfPresent(readerId(request), (id, offer) -> offer.begun.get() ? offer : null);
  }

  private static long readerId(RpcRequests.InstallSnapshotRequest request) {
    Matcher uri = URI.matcher(request.getUri());
    return uri.matches() ? Long.parseLong(uri.group(1)) : -1;
  }

  /** Whether {@code request} asks for a file of an offered snapshot. */
  synchronized boolean accepts(RpcRequests.GetFileRequest request) {
    Offer offer = offers.get(request.getReaderId());
    if (offer != null) {
      offer.onRequested();
    }
    return offer != null;
  }
}
