package io.replistore.raft.internal.io.jraft.timer;

import io.replistore.raft.shaded.alipay.sofa.jraft.core.Scheduler;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.SPI;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.timer.Timer;

/** Provides our timers to jraft, which loads this class as a service. */
@SPI(priority = 1)
public final class RaftTimerProvider extends DefaultRaftTimerFactory {
  /** Called by the service loader. */
  public RaftTimerProvider() {}

  @Override
  public Timer createTimer(String name) {
    RaftTimers timers = RaftTimers.current();
    return timers == null ? super.createTimer(name) : timers;
  }

  @Override
  public Scheduler createScheduler(int workers, String name) {
    RaftTimers timers = RaftTimers.current();
    return timers == null ? super.createScheduler(workers, name) : timers;
  }
}
