package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.api.cluster.PeerTraffic;
import java.util.concurrent.atomic.LongAdder;

/** Counts the bytes of all connections of a member. */
final class ByteCounts {
  private final LongAdder sent = new LongAdder();
  private final LongAdder received = new LongAdder();

  void onSent(int bytes) {
    sent.add(bytes);
  }

  void onReceived(int bytes) {
    received.add(bytes);
  }

  PeerTraffic total() {
    return new PeerTraffic(sent.sum(), received.sum());
  }
}
