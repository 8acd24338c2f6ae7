package io.replistore.simulator.runtime;

import io.replistore.simulator.runtime.Task.State;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Simulates {@code synchronized}, {@code wait} and {@code notify}. */
final class Monitors {
  /** The monitor of one object, while any thread holds it or waits for it. */
  static final class Monitor {
    private final Object object;
    private final List<Task> entering = new ArrayList<>(0);
    private final List<Task> waiting = new ArrayList<>(0);
    private @Nullable Task owner;

    /** The entries of all threads, including those that are still blocked. */
    private int uses;

    Monitor(Object object) {
      this.object = object;
    }
  }

  private final Scheduler scheduler;

  /** A list, because there are few and all objects have the same identity hash. */
  private final List<Monitor> used = new ArrayList<>();

  Monitors(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  @SuppressWarnings("ReferenceEquality")
  private @Nullable Monitor find(Object object) {
    for (int i = used.size() - 1; i >= 0; i--) {
      if (used.get(i).object == object) {
        return used.get(i);
      }
    }
    return null;
  }

  void enter(Task me, Object object) {
    Monitor monitor = find(object);
    if (monitor == null) {
      monitor = new Monitor(object);
      used.add(monitor);
    }
    monitor.uses++;
    me.monitors.add(monitor);
    acquire(me, monitor);
  }

  private void acquire(Task me, Monitor monitor) {
    while (monitor.owner != null && monitor.owner != me) {
      monitor.entering.add(me);
      scheduler.block(me, State.BLOCKED, Scheduler.FOREVER);
      me.checkAlive();
    }
    monitor.owner = me;
  }

  /** Leaves the monitor that was entered last, unless a kill has already released it. */
  void exit(Task me) {
    if (me.isKilled && me.monitors.size() <= me.outerMonitors) {
      return;
    }
    Monitor monitor = me.monitors.removeLast();
    if (monitor.owner == me && !me.monitors.contains(monitor)) {
      release(monitor);
    }
    if (--monitor.uses == 0) {
      used.remove(monitor);
    }
  }

  private void release(Monitor monitor) {
    monitor.owner = null;
    for (Task task : monitor.entering) {
      scheduler.wakeIf(task, State.BLOCKED);
    }
    monitor.entering.clear();
  }

  /** Releases the monitors of a thread whose finally blocks will not run. */
  void abandon(Task me) {
    while (me.monitors.size() > me.outerMonitors) {
      me.monitors.getLast().waiting.remove(me);
      exit(me);
    }
  }

  boolean isHeld(Task me, Object object) {
    Monitor monitor = find(object);
    return monitor != null && monitor.owner == me;
  }

  private Monitor owned(Task me, Object object) {
    Monitor monitor = find(object);
    if (monitor == null || monitor.owner != me) {
      throw new IllegalMonitorStateException("current thread is not owner");
    }
    return monitor;
  }

  void await(Task me, Object object, long nanos) throws InterruptedException {
    Monitor monitor = owned(me, object);
    ThreadHooks.checkInterrupt(me);
    release(monitor);
    monitor.waiting.add(me);
    scheduler.block(me, State.WAITING, nanos);
    boolean isNotified = !monitor.waiting.remove(me);
    me.checkAlive();
    acquire(me, monitor);
    if (!isNotified) {
      ThreadHooks.checkInterrupt(me);
    }
  }

  void signal(Task me, Object object, boolean all) {
    List<Task> waiting = owned(me, object).waiting;
    for (int left = all ? waiting.size() : Math.min(1, waiting.size()); left > 0; left--) {
      scheduler.wakeIf(waiting.remove(scheduler.choose(waiting.size())), State.WAITING);
    }
  }
}
