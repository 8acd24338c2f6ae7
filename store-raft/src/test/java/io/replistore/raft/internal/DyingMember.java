package io.replistore.raft.internal;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts.Step;
import io.replistore.raft.internal.io.MemberEnvironment;
import java.util.Arrays;
import java.util.List;

/** Opens a member whose process halts at a given snapshot step. */
public final class DyingMember {
  /** Printed before the process halts. */
  public static final String HALT_MESSAGE = "dies at ";

  private DyingMember() {}

  /** The crash points. */
  public static List<String> steps() {
    return Arrays.stream(Step.values()).map(Step::name).toList();
  }

  /** Opens a member that halts when it reaches {@code step} for the {@code time}-th time. */
  public static ReplicatedStore open(RaftStoreConfig config, String step, int time) {
    Step last = Step.valueOf(step);
    return RaftMember.open(
            config, MemberEnvironment.real(config), index -> new Dying(index, last, time))
        .store();
  }

  /** Halts the process without running shutdown hooks. */
  public static void die(String step) {
    System.out.println(HALT_MESSAGE + step);
    System.out.flush();
    Runtime.getRuntime().halt(9);
  }

  private static final class Dying extends SnapshotCounts {
    private final Step last;
    private int timesLeft;

    Dying(long lastIndex, Step last, int time) {
      super(lastIndex);
      this.last = last;
      this.timesLeft = time;
    }

    @Override
    public synchronized void at(Step step) {
      if (step == last && --timesLeft == 0) {
        die(step.name());
      }
    }
  }
}
