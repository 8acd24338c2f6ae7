package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.Bytes;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The jobs that this instance schedules on one store, with or without Spring. Thread-safe. */
public final class DeclaredJobs {
  private final Map<JobHost, Set<String>> ids = new ConcurrentHashMap<>();

  public static DeclaredJobs of(SessionSource sessions) {
    return sessions.registry().common(DeclaredJobs.class, DeclaredJobs::new);
  }

  void add(JobHost host, Set<String> liveIds) {
    ids.put(host, liveIds);
  }

  void remove(JobHost host) {
    ids.remove(host);
  }

  public boolean contains(Bytes namespace, String id) {
    return ids.entrySet().stream()
        .anyMatch(host ->
            host.getValue().contains(id) && host.getKey().store().prefix().equals(namespace));
  }
}
