package io.replistore.spring.internal.jobs;

import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.recipes.job.ownership.ElectionEvents;
import io.replistore.spring.ElectionJoinRejected;
import io.replistore.spring.LeadershipGranted;
import io.replistore.spring.LeadershipRevoked;
import org.springframework.context.ApplicationEventPublisher;

/** Publishes the changes in elections as application events. */
public record PublishedElections(ApplicationEventPublisher events) implements ElectionEvents {
  @Override
  public void onGranted(String election, Leadership leadership) {
    events.publishEvent(new LeadershipGranted(election, leadership));
  }

  @Override
  public void onRevoked(String election, LossReason reason) {
    events.publishEvent(new LeadershipRevoked(election, reason));
  }

  @Override
  public void onJoinRejected(String election, StoreException cause) {
    events.publishEvent(new ElectionJoinRejected(election, cause));
  }
}
