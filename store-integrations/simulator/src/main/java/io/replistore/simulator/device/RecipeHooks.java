package io.replistore.simulator.device;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;

import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.core.internal.recipes.lock.LockHandle;
import io.replistore.core.internal.recipes.session.SessionLease;
import io.replistore.simulator.runtime.CodeHooks;
import io.replistore.simulator.runtime.Hook;
import io.replistore.simulator.runtime.Task;
import io.replistore.simulator.runtime.TaskGroup;
import java.util.function.BiConsumer;

/** Observes sessions and what they hold, for the timeline and for faults that aim at holders. */
public final class RecipeHooks {
  private static final String HANDLE = "io.replistore.core.internal.recipes.lock.LockHandle";
  private static final String ACQUISITION = "io.replistore.core.internal.recipes.lock.Acquisition";
  private static final String CLAIM = "io.replistore.core.internal.recipes.queue.StoreClaim";
  private static final String SESSION = "io.replistore.core.internal.recipes.session.SessionLease";

  private RecipeHooks() {}

  @Hook(value = AFTER, type = HANDLE, methods = "<init>", anyArguments = true)
  public static void acquired(Object handle) {
    observe((world, process) -> {
      String action = handle instanceof Leadership ? " wins the election " : " acquires ";
      world.timeline().addHolder(process.name() + action + handle);
      world.tally().add(Tally.ACQUISITIONS);
      world.holds().add(((LockHandle) handle).acquisition(), process, handle.toString());
    });
  }

  @Hook(value = BEFORE, type = CLAIM, methods = "start")
  public static void claimed(Object object) {
    observe((world, process) -> {
      Claim claim = (Claim) object;
      String item = "the queue item of revision " + claim.added().value();
      world
          .timeline()
          .addHolder(process.name() + " claims " + item + ", delivery " + claim.deliveries());
      world.tally().add(Tally.CLAIMS);
      world.holds().add(claim, process, item);
    });
  }

  @Hook(value = BEFORE, type = ACQUISITION, methods = "lose")
  public static void lost(Object hold, LossReason reason) {
    observe((world, process) ->
        world
            .holds()
            .remove(hold)
            .filter(name -> !isClosed(reason))
            .map(name -> process.name() + " learns that it has lost " + name)
            .ifPresent(world.timeline()::add));
  }

  @Hook(value = BEFORE, type = CLAIM, methods = "lose")
  public static void claimLost(Object claim, LossReason reason) {
    lost(claim, reason);
  }

  @Hook(value = BEFORE, type = ACQUISITION, methods = "end")
  public static void ended(Object hold) {
    observe((world, process) -> world.holds().remove(hold));
  }

  @Hook(
      value = BEFORE,
      type = CLAIM,
      methods = {"untrack", "release"},
      anyArguments = true)
  public static void claimEnded(Object claim) {
    ended(claim);
  }

  @Hook(value = BEFORE, type = SESSION, methods = "start")
  public static void sessionStarted(Object session) {
    observe((world, process) -> world.holds().onSession(((SessionLease) session).ttl()));
  }

  @Hook(value = BEFORE, type = SESSION, methods = "afterEnd")
  public static void sessionEnded(Object session, LossReason reason) {
    observe((world, process) -> {
      if (!isClosed(reason)) {
        world.timeline().add(process.name() + " learns that its session is lost: " + reason);
        world.tally().add(Tally.LOST_SESSIONS);
      }
    });
  }

  private static boolean isClosed(LossReason reason) {
    return reason == LossReason.CLOSED || reason == LossReason.STORE_CLOSED;
  }

  private static void observe(BiConsumer<World, TaskGroup> observer) {
    Task me = Task.active();
    if (me != null) {
      CodeHooks.beginQuiet();
      observer.accept(World.current(), me.group());
      CodeHooks.endQuiet();
    }
  }
}
