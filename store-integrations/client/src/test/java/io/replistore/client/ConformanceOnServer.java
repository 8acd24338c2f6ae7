package io.replistore.client;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.conformance.ConformanceSuite;
import io.replistore.core.internal.recipes.Proxies;
import java.time.Duration;
import java.util.List;

/**
 * Replays the recordings of etcd through a client: one of each kind, or all with {@code
 * -Dreplistore.full=true}.
 */
abstract class ConformanceOnServer extends ConformanceSuite {
  /** Starts an empty server. */
  abstract Server start(StoreLimits limits);

  @Override
  protected ReplicatedStore open(StoreLimits limits) {
    Server server = start(limits);
    ReplicatedStore client =
        Server.ready(server.config().limits(limits).requestTimeout(Duration.ofSeconds(30)));
    return Proxies.of(
        ReplicatedStore.class,
        client,
        (method, args) -> {
          Object result = Proxies.call(client, method, args);
          if (method.getName().equals("close")) {
            server.close();
          }
          return result;
        });
  }

  @Override
  protected List<String> transcripts() {
    return super.transcripts().stream()
        .filter(name -> Boolean.getBoolean("replistore.full") || name.endsWith("-1"))
        .toList();
  }

  @Override
  protected List<String> asyncTranscripts() {
    return List.of("mixed-2");
  }
}
