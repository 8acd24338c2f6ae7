package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.job.LocalJobs;
import io.replistore.core.internal.recipes.config.OpenConfigViews;
import io.replistore.spring.internal.jobs.Jobs;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Jobs, elections, partitions, locks, queues and problems for the endpoint. Reads this member's
 * data, so it works without a quorum, and may then be stale. A client reads the data of its
 * endpoint.
 */
public record ApplicationState(ReplicatedStore store, Jobs jobs) {
  public Map<String, Object> describe() {
    Map<String, Object> state = new LinkedHashMap<>();
    Optional<LocalJobs> plain = LocalJobs.of(store);
    Map<String, Object> partitions = new TreeMap<>();
    plain.ifPresent(all -> all.groups().forEach(one -> partitions.put(one.name(), one.describe())));
    jobs.groupStatuses().forEach((name, group) -> partitions.put(name, group.describe()));
    state.put("partitions", partitions);
    Map<String, Object> scheduled = new TreeMap<>();
    plain.ifPresent(all -> all.jobs().forEach(job -> scheduled.put(job.name(), job.describe())));
    jobs.statuses().forEach(job -> scheduled.put(job.name(), job.describe()));
    state.put("jobs", scheduled);
    try {
      state.put("rejectedConfigurations", rejected());
      new Overview(store, state, Overview.TIME_MAX).addAll(jobs.electionNames());
    } catch (StoreException e) {
      state.put("error", StoreException.describe(e));
    }
    return state;
  }

  private Map<String, Object> rejected() {
    Map<String, Object> rejected = new TreeMap<>();
    store
        .monitoring()
        .rejectedConfigurations()
        .forEach((prefix, rejection) ->
            rejected.put(
                prefix.utf8(),
                Map.of(
                    "revision", rejection.revision().value(),
                    "reason", reason(prefix, rejection.cause()))));
    return rejected;
  }

  /** A reader's message may quote values, and only its view knows which to mask. */
  private String reason(Bytes prefix, RuntimeException cause) {
    Optional<String> masked =
        store.coordination() instanceof OpenConfigViews.Provider own
            ? own.configViews().maskedReason(prefix)
            : Optional.empty();
    return masked
        .map(reason -> reason.replaceFirst("^IllegalArgumentException: ", ""))
        .orElse(cause.getClass().getSimpleName() + "; the log has the reason");
  }
}
