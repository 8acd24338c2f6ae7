package io.replistore.spring;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.Sort;
import io.replistore.core.recipes.config.RejectionText;
import io.replistore.core.recipes.session.RecipeKind;
import io.replistore.spring.internal.GroupStatus;
import io.replistore.spring.internal.PartitionGroups;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Elections, partitions, locks and rejected configurations for the endpoint. Reads this member's
 * data, so it works without a quorum, and may then be stale. A client reads the data of its
 * endpoint.
 *
 * @param elections the names of the application's elections
 */
record ApplicationState(
    ReplicatedStore store,
    Supplier<List<String>> elections,
    Supplier<Map<String, GroupStatus>> groups) {
  /** Bounds the response. The oldest keys are read, so a holder is never missed for its waiters. */
  private static final int KEYS_MAX = 1_000;

  static ApplicationState of(
      ReplicatedStore store, ObjectProvider<LeaderElections> elections, PartitionGroups groups) {
    return new ApplicationState(
        store,
        () -> elections.stream().flatMap(all -> all.names().stream()).toList(),
        groups::statuses);
  }

  Map<String, Object> describe() {
    Map<String, Object> state = new LinkedHashMap<>();
    Map<String, Object> partitions = new TreeMap<>();
    groups.get().forEach((name, group) -> partitions.put(name, group.describe()));
    state.put("partitions", partitions);
    try {
      state.put("rejectedConfigurations", rejected());
      Map<String, Object> leaders = holders(RecipeKind.ELECTION, "leader", state);
      elections.get().forEach(name -> leaders.putIfAbsent(name, Map.of("leader", "")));
      state.put("elections", leaders);
      state.put("locks", holders(RecipeKind.LOCK, "holder", state));

    } catch (StoreException e) {
      state.put("error", StoreException.describe(e));
    }
    return state;
  }

  /** The oldest key of each queue of that kind. Notes in {@code state} if there are more. */
  private Map<String, Object> holders(RecipeKind kind, String role, Map<String, Object> state) {
    RangeResult keys =
        store
            .kv()
            .range(
                kind.all(),
                o ->
                    o.serializable()
                        .sort(Sort.ascending(Sort.Target.CREATE_REVISION))
                        .limit(KEYS_MAX));
    if (keys.more()) {
      state.put("truncated", true);
    }
    Map<String, Object> holders = new TreeMap<>();
    for (KeyValue key : keys.keyValues()) {
      Map<String, Object> holder = new LinkedHashMap<>();
      holder.put(role, key.value().utf8());
      holder.put("lease", key.lease().toString());
      holder.put("token", key.createRevision().value());
      holders.putIfAbsent(kind.nameOf(key.key()), holder);
    }
    return holders;
  }

  private Map<String, Object> rejected() {
    Map<String, Object> rejected = new TreeMap<>();
    store
        .monitoring()
        .rejectedConfigurations()
        .forEach(
            (prefix, rejection) ->
                rejected.put(
                    prefix.utf8(),
                    Map.of(
                        "revision", rejection.revision().value(),
                        "reason", reason(rejection.cause()))));
    return rejected;
  }

  private static String reason(RuntimeException cause) {
    return cause instanceof IllegalArgumentException && cause.getMessage() != null
        ? RejectionText.of(cause.getMessage())
        : RejectionText.of(cause);
  }
}
