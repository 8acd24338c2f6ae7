package io.replistore.raft.internal.common.wire;

import java.io.Serializable;
import java.util.concurrent.atomic.AtomicInteger;

/** A class that a hostile peer names. It records its initialization and instantiation. */
public final class Marker implements Serializable {
  private static final long serialVersionUID = 1L;

  static {
    Witness.EVENTS.incrementAndGet();
  }

  public Marker() {
    Witness.EVENTS.incrementAndGet();
  }

  /** The recorded events; reading them does not initialize {@link Marker}. */
  public static final class Witness {
    public static final AtomicInteger EVENTS = new AtomicInteger();

    private Witness() {}
  }
}
