package io.replistore.core.internal.recipes.ephemeral;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.runtime.RecipeEvents;

/** Reports each loss of an ephemeral key once, however many signs of it arrive. Not thread-safe. */
final class RegistrationEvents {
  private static final Log log = Slf4jLog.of(RegistrationEvents.class);

  private final RecipeEvents events;
  private final Bytes key;
  private boolean isStored;
  private boolean isLost;

  RegistrationEvents(RecipeEvents events, Bytes key) {
    this.events = events;
    this.key = key;
  }

  void onStored() {
    if (isLost) {
      events.report(
          RecipeEvent.REGISTRATION_RESTORED,
          () -> log.info("restored a registration key={}", quotedKey()));
    }
    isStored = true;
    isLost = false;
  }

  void onLost(LossReason reason) {
    if (isStored) {
      isStored = false;
      isLost = true;
      events.reportLoss(
          RecipeEvent.REGISTRATION_LOST,
          reason,
          () -> log.warn("lost a registration key={} reason={}", quotedKey(), reason));
    }
  }

  /** A successor may replace the key on purpose, so this is not a warning. */
  void onTaken() {
    Runnable line =
        () -> log.info("an ephemeral key was taken over by another client key={}", quotedKey());
    if (isStored) {
      isStored = false;
      events.report(RecipeEvent.REGISTRATION_LOST, line);
    } else {
      line.run();
    }
  }

  private String quotedKey() {
    return MessageText.quoted(key.utf8());
  }
}
