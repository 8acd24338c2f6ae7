package io.replistore.core.internal.store.members;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Holds the newest committed member table. Written by the apply thread, read by any thread. */
public final class MemberTableHolder {
  private final List<Consumer<MemberTable>> listeners = new CopyOnWriteArrayList<>();
  private volatile MemberTable table;

  public MemberTableHolder(MemberTable table) {
    this.table = table;
  }

  /** The newest table. */
  public MemberTable table() {
    return table;
  }

  /**
   * Calls {@code listener} on the apply thread with every later table. It must return quickly.
   *
   * @return removes the listener
   */
  public Runnable addListener(Consumer<MemberTable> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** Publishes a committed table and notifies the listeners. Apply thread only. */
  public void publish(MemberTable committed) {
    if (!committed.isSameAs(table)) {
      table = committed;
      listeners.forEach(listener -> listener.accept(committed));
    }
  }
}
