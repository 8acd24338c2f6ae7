package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.ConflictException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.admin.AdminScope;
import io.replistore.core.recipes.request.ConflictRetry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Restores a version from the history, if all {@code views} of the configuration accept it. */
record ConfigReverter(AdminScope scope, HistoryKeys keys, List<StoreConfig<?>> views) {
  Revision revert(Revision revision) {
    if (views.isEmpty()) {
      throw new InvalidArgumentException(
          "prefix",
          keys.prefix().toString(),
          "must have an open view on this instance to validate the values; check the prefix, including a final slash, or revert on an instance that uses the configuration");
    }
    ConflictRetry retry = ConflictRetry.ofTransactions(LockSupport::parkNanos);
    KeyValueStore kv = scope.store().kv();
    for (int attempt = 0; attempt < ConflictRetry.ATTEMPTS_MAX; attempt++) {
      List<KeyValue> stored = keys.read(kv, "revert", o -> o);
      ConfigHistory history =
          ConfigHistory.of(
              kv, keys, stored, StoredValues.readAll(scope.store().kv(), keys.prefix()));
      ConfigContent target = history.contentAt(revision).orElseThrow(() -> unknown(revision));
      views.forEach(view -> view.validate(target));
      ConfigDiff diff = ConfigDiff.between(history.now().content(), target);
      Optional<Revision> made =
          diff.edits().isEmpty() ? Optional.of(history.latest()) : commit(history.now(), diff);
      if (made.isPresent()) {
        return made.get();
      }
      retry.pause();
    }
    throw new ConflictException(ConfigUpdater.subject(keys.prefix()), ConflictRetry.ATTEMPTS_MAX);
  }

  private InvalidArgumentException unknown(Revision revision) {
    return new InvalidArgumentException(
        "revision",
        revision.toString(),
        "must be one that the history of the configuration under " + keys.prefix() + " lists");
  }

  private Optional<Revision> commit(StoredValues now, ConfigDiff diff) {
    Optional<HistoryRecorder> recorder =
        views.stream().flatMap(view -> view.recorder().stream()).findFirst();
    recorder.ifPresent(one -> one.observe(now));
    // The value to be undone may be what has filled the store.
    TxnResult result =
        scope
            .store()
            .withReserve()
            .txn()
            .when(Compare.modRevision(keys.values()).isLessThan(now.revision().next()))
            .then(nested(ops(diff)).toArray(Op[]::new))
            .commit();
    if (!result.succeeded()) {
      return Optional.empty();
    }
    recorder.ifPresent(
        one ->
            one.attribute(
                result.revision(),
                scope.store().cluster().self().toString(),
                scope.options().user()));
    return Optional.of(result.revision());
  }

  private List<Op> ops(ConfigDiff diff) {
    Map<Bytes, Optional<Bytes>> edits = new LinkedHashMap<>();
    diff.edits().forEach(edit -> edits.put(edit.name(), edit.after()));
    return ConfigUpdater.ops(keys.prefix(), edits);
  }

  /** One range delete can remove more values than a flat transaction can restore. */
  private List<Op> nested(List<Op> ops) {
    int opsMax = scope.sessions().context().limits().txnOpsMax();
    if (ops.size() <= opsMax) {
      return ops;
    }
    int size = (int) Math.ceil(Math.sqrt(ops.size()));
    List<Op> groups = new ArrayList<>();
    for (int from = 0; from < ops.size(); from += size) {
      List<Op> group = ops.subList(from, Math.min(ops.size(), from + size));
      groups.add(Op.nested(TxnRequest.when().then(group.toArray(Op[]::new))));
    }
    return groups;
  }
}
