package io.replistore.simulator.device;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.runtime.Hook;
import io.replistore.simulator.runtime.Task;

/** The hooks that give the simulator access to a store that the application opens itself. */
public final class LaunchHooks {
  /** Is called on the threads of one process. */
  public interface Observer {
    /** May change the options. */
    default void beforeBuild(RaftStoreConfig.Builder builder) {}

    default void afterOpen(ReplicatedStore store) {}
  }

  private static final class Slot {
    Observer observer = new Observer() {};
  }

  private LaunchHooks() {}

  /** Observes the calling thread's process until it ends. */
  public static void observe(Observer observer) {
    slotOf(World.current().scheduler().caller()).observer = observer;
  }

  private static Slot slotOf(Task task) {
    return task.group().local(Slot.class, Slot.class, Slot::new);
  }

  @Hook(value = BEFORE, type = "io.replistore.raft.RaftStoreConfig$Builder")
  public static void build(RaftStoreConfig.Builder builder) {
    Task me = Task.active();
    if (me != null) {
      slotOf(me).observer.beforeBuild(builder);
    }
  }

  @Hook(value = AFTER, type = "io.replistore.raft.RaftStore")
  public static ReplicatedStore open(ReplicatedStore store) {
    Task me = Task.active();
    if (me != null) {
      slotOf(me).observer.afterOpen(store);
    }
    return store;
  }
}
