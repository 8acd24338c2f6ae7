package io.replistore.core.internal.recipes.topic;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

class InMemoryTopicTest extends TopicContract {
  @Override
  protected ReplicatedStore open() {
    return InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  }
}
