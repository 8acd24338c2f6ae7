package io.replistore.spring.internal.actuator;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.Problem;
import io.replistore.api.internal.ProblemRules;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.Sort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Replaces {@link Overview} if the application's own {@code Coordination} has no admin API. */
record HolderKeys(KeyValueStore kv, Map<String, Object> state) {
  static final String NO_ADMIN =
      "the store's Coordination has no admin API; delegate admin(options) in your wrapper";

  void addAll(Iterable<String> joinedElections) {
    Map<String, Object> leaders = holders("/coordination/election/", "leader");
    joinedElections.forEach(name -> leaders.putIfAbsent(name, Map.of("leader", "")));
    state.put("elections", leaders);
    state.put("locks", holders("/coordination/lock/", "holder"));
    List<Problem> problems = new ArrayList<>();
    ProblemRules rules = new ProblemRules("", problems::add);
    Stream.of("locks", "queues", "jobs", "partitions", "configurations", "usage")
        .forEach(view -> rules.unchecked(Problem.Severity.WARNING, view, NO_ADMIN));
    state.put("attention", Attention.of(problems));
  }

  /** Reads the oldest keys, so that a waiter is never taken for the holder. */
  private Map<String, Object> holders(String prefix, String role) {
    RangeResult keys =
        kv.range(
            KeyRange.prefix(prefix),
            o ->
                o.serializable()
                    .sort(Sort.ascending(Sort.Target.CREATE_REVISION))
                    .limit(PageOptions.LIMIT_MAX));
    if (keys.more()) {
      state.put("truncated", true);
    }
    Map<String, Object> holders = new TreeMap<>();
    for (KeyValue key : keys.keyValues()) {
      String escaped = key.key().utf8().substring(prefix.length()).split("/", 2)[0];
      holders.putIfAbsent(
          escaped.replace("%2F", "/").replace("%25", "%"),
          new Fields()
              .put(role, key.value().utf8())
              .put("lease", key.lease().toString())
              .put("token", key.createRevision())
              .toMap());
    }
    return holders;
  }
}
