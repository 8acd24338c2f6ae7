package io.replistore.core.internal.recipes.lock;

import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.runtime.RecipeEvents;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.RecipeName;

/** Reports the loss of a lock, of permits or of a leadership. */
final class LostHolds {
  private static final Log log = Slf4jLog.of(LostHolds.class);

  private LostHolds() {}

  static void report(Acquisition held, LossReason reason) {
    if (RecipeKind.ELECTION.all().contains(held.key())) {
      report(held, reason, RecipeEvent.LEADERSHIP_LOST, "lost a leadership");
    } else if (RecipeKind.SEMAPHORE.all().contains(held.key())) {
      report(held, reason, RecipeEvent.PERMITS_LOST, "lost permits");
    } else {
      report(held, reason, RecipeEvent.LOCK_LOST, "lost a lock");
    }
  }

  private static void report(Acquisition held, LossReason reason, RecipeEvent event, String text) {
    BoundSession session = held.session();
    RecipeEvents events = session.context().events();
    events.reportLoss(
        event,
        reason,
        () ->
            log.warn(
                "{} recipe={} token={} lease={} reason={}",
                text,
                RecipeName.of(held.key()),
                held.token().value(),
                session.lease(),
                reason));
  }
}
