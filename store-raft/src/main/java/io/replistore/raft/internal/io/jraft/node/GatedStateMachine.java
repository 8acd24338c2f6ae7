package io.replistore.raft.internal.io.jraft.node;

import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.shaded.alipay.sofa.jraft.Closure;
import io.replistore.raft.shaded.alipay.sofa.jraft.Iterator;
import io.replistore.raft.shaded.alipay.sofa.jraft.StateMachine;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.Configuration;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LeaderChangeContext;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftException;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;

/**
 * Passes all calls of Raft to a state machine through a {@link PauseGate}. After the gate has
 * ended, which simulates a crash, calls no longer reach the state machine.
 */
record GatedStateMachine(StateMachine machine, PauseGate gate) implements StateMachine {
  @Override
  public void onApply(Iterator iterator) {
    gate.pass();
    if (!gate.isEnded()) {
      machine.onApply(iterator);
      return;
    }
    while (iterator.hasNext()) {
      // The node is being closed, and counts these entries as applied.
      iterator.next();
    }
  }

  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    gate.pass();
    if (gate.isEnded()) {
      done.run(new Status(RaftError.ESHUTDOWN, "the member has stopped"));
    } else {
      machine.onSnapshotSave(writer, done);
    }
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    gate.pass();
    return machine.onSnapshotLoad(reader);
  }

  @Override
  public void onLeaderStart(long term) {
    gate.pass();
    machine.onLeaderStart(term);
  }

  @Override
  public void onLeaderStop(Status status) {
    gate.pass();
    machine.onLeaderStop(status);
  }

  @Override
  public void onStartFollowing(LeaderChangeContext context) {
    gate.pass();
    machine.onStartFollowing(context);
  }

  @Override
  public void onStopFollowing(LeaderChangeContext context) {
    gate.pass();
    machine.onStopFollowing(context);
  }

  @Override
  public void onConfigurationCommitted(Configuration configuration) {
    gate.pass();
    machine.onConfigurationCommitted(configuration);
  }

  @Override
  public void onError(RaftException failure) {
    gate.pass();
    machine.onError(failure);
  }

  @Override
  public void onShutdown() {
    machine.onShutdown();
  }
}
