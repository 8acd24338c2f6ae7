package io.replistore.raft.shaded.lang;

import com.lmax.disruptor.AlertException;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.WaitStrategy;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;

/**
 * Parks the only consumer of a queue while that queue is empty. The Disruptor's blocking strategies
 * take a monitor for every event, and waking a thread through a monitor costs more CPU time.
 */
public final class ParkingWait implements WaitStrategy {
  /** Null while the consumer is busy. */
  private volatile Thread waiter;

  @Override
  public long waitFor(long sequence, Sequence cursor, Sequence dependent, SequenceBarrier barrier)
      throws AlertException, InterruptedException {
    if (cursor.get() < sequence) {
      waiter = Thread.currentThread();
      // A producer advances the cursor and then reads the waiter, so one of the two sees the other.
      VarHandle.fullFence();
      try {
        while (cursor.get() < sequence) {
          barrier.checkAlert();
          LockSupport.park(this);
          if (Thread.interrupted()) {
            throw new InterruptedException();
          }
        }
      } finally {
        waiter = null;
      }
    }
    return dependent.get();
  }

  @Override
  public void signalAllWhenBlocking() {
    LockSupport.unpark(waiter);
  }
}
