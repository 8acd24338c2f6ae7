package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.ConflictException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.internal.AdminOutcome;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.recipes.admin.AdminScope;
import io.replistore.core.internal.recipes.config.stored.Authorship;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.ConfigDiff;
import io.replistore.core.internal.recipes.config.stored.Fields;
import io.replistore.core.internal.recipes.config.stored.Fingerprint;
import io.replistore.core.internal.recipes.config.stored.HistoryHead;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.KeptVersion;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import io.replistore.core.internal.recipes.runtime.ConflictRetry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The operations of an operator on one configuration.
 *
 * @param views the open views on this instance, which validate each change
 * @param seen the revision that the operator saw; empty for an unconditional revert
 */
record ConfigEditor(
    AdminScope scope, HistoryKeys keys, List<StoreConfig<?>> views, Optional<Revision> seen) {
  AdminOutcome<Revision> revert(Revision revision) {
    return change(
        () -> keys.read(scope.store().kv(), "revert", o -> o),
        (history, change) ->
            ConfigDiff.between(history.now().content(), history.revertedTo(revision))
                .edits()
                .forEach(edit -> change.edits.put(edit.name(), edit.after())));
  }

  AdminOutcome<Revision> change(Consumer<ConfigEdit> edit) {
    return change(
        () -> keys.readIfPermitted(scope.store().kv(), o -> o),
        (history, change) -> edit.accept(change));
  }

  private AdminOutcome<Revision> change(
      Supplier<List<KeyValue>> records, BiConsumer<ConfigHistory, Edits> edit) {
    if (views.isEmpty()) {
      throw new InvalidArgumentException(
          "prefix",
          keys.prefix().toString(),
          "must have an open view on this instance to validate the values; check the prefix, including a final slash, or use an instance that reads the configuration");
    }
    return retry(() -> {
      ConfigHistory history = withCurrentValues(records.get());
      ConfigContent now = history.now().content();
      Edits change = new Edits(history.now(), limits());
      edit.accept(history, change);
      // A put of the same value still removes its TTL.
      change
          .edits
          .entrySet()
          .removeIf(entry ->
              entry.getValue().equals(Optional.ofNullable(now.values().get(entry.getKey())))
                  && !now.isLeased().test(entry.getKey()));
      if (!change.edits.isEmpty()) {
        checkSeen(history);
      }
      ConfigContent result = now.with(change.edits);
      views.forEach(view -> view.evaluator().validate(result));
      return change.edits.isEmpty()
          ? Optional.of(AdminOutcome.ofConfig(keys.prefix(), history.latest(), false))
          : commit(change).map(made -> AdminOutcome.ofConfig(keys.prefix(), made, true));
    });
  }

  private Optional<Revision> commit(Edits change) {
    Optional<HistoryRecorder> recorder =
        views.stream().flatMap(view -> view.recorder().stream()).findFirst();
    recorder.ifPresent(history -> history.observe(change.stored));
    // The value to be changed may be what has filled the store.
    Optional<Revision> made =
        change.commit(
            scope.store().withReserve().txn(),
            List.of(change.stored.noPutSince()),
            nested(change.ops()));
    made.ifPresent(revision ->
        recorder.ifPresent(history -> history.attribute(revision, scope.options().user())));
    return made;
  }

  /** A flat transaction is too small for hundreds of values. */
  private List<Op> nested(List<Op> ops) {
    if (ops.size() < limits().txnOpsMax() / 2) {
      return ops;
    }
    int size = (int) Math.ceil(Math.sqrt(ops.size()));
    List<Op> groups = new ArrayList<>();
    for (int from = 0; from < ops.size(); from += size) {
      groups.add(
          Op.nested(TxnRequest.when().then(ops.subList(from, Math.min(ops.size(), from + size)))));
    }
    return groups;
  }

  /** The result is the revision from which the history has no old values. */
  AdminOutcome<Revision> eraseHistory() {
    return retry(() -> {
      List<KeyValue> records = keys.read(scope.store().kv(), "eraseHistory", o -> o);
      if (records.isEmpty()
          && views.isEmpty()
          && scope.firstKeys(keys.unprotected().all(), 1).isEmpty()) {
        // A success would make the operator believe that a secret is gone.
        throw new InvalidArgumentException(
            "prefix",
            keys.prefix().toString(),
            "must be that of a configuration with a history; check the prefix, including a final slash");
      }
      ConfigHistory history = withCurrentValues(records);
      checkSeen(history);
      TxnResult result =
          scope
              .store()
              .withReserve()
              .txn()
              .when(
                  Stream.concat(
                          Stream.of(history.now().noPutSince()),
                          keys.isHead(keys.headIn(records)).stream())
                      .toList())
              .then(erasure(history, records))
              .commit();
      return Optional.of(result.revision())
          .filter(made -> result.succeeded())
          .map(made -> AdminOutcome.ofConfig(keys.prefix(), made, true));
    });
  }

  private List<Op> erasure(ConfigHistory history, List<KeyValue> records) {
    StoredValues now = history.now();
    List<KeyValue> kept = new ArrayList<>(scope.stream(keys.unprotected().all()).toList());
    records.stream().filter(entry -> keys.valid().all().contains(entry.key())).forEach(kept::add);
    Optional.ofNullable(now.entries().get(keys.prefix())).ifPresent(kept::add);
    List<Op> ops = new ValidVersions(scope.store().async(), keys).deletions(kept, now);
    ops.add(Op.delete(keys.head(Fields.Layout.BINARY)));
    ops.add(Op.delete(keys.diffs()));
    ops.addAll(replaceStarted(records, now));
    if (!keys.overlapValues()) {
      // Without a head, a view that is behind would record the old values again.
      HistoryHead.Version current =
          history.steps().stream()
              .findFirst()
              .map(step -> new HistoryHead.Version(step.revision(), 0, false, step.author()))
              .orElse(new HistoryHead.Version(now.revision(), 0, false, Authorship.UNKNOWN));
      HistoryHead head = HistoryHead.of(now, Fingerprint.of(now.content()), List.of(current), 0);
      ops.add(Op.put(keys.head(Fields.Layout.TEXT), head.encode(Fields.Layout.TEXT)));
    }
    return ops;
  }

  /**
   * The versions that have started may hold the secret too. The current values take their place if
   * they fit, so that an application still has a version to return to after a later typo.
   */
  private List<Op> replaceStarted(List<KeyValue> records, StoredValues now) {
    List<Bytes> started =
        records.stream().map(KeyValue::key).filter(keys.allStarted()::contains).toList();
    Bytes current = new KeptVersion(now.revision(), Bytes.empty(), now.content()).encode();
    long bytesMax = Math.min(limits().valueBytesMax(), limits().requestBytesMax() / 2);
    return (long) current.length() * started.size() <= bytesMax
            && started.size() <= limits().txnOpsMax() / 2
        ? started.stream().<Op>map(key -> Op.put(key, current)).toList()
        : List.of(Op.delete(keys.allStarted()));
  }

  private ConfigHistory withCurrentValues(List<KeyValue> records) {
    KeyValueStore kv = scope.store().kv();
    return ConfigHistory.of(kv, keys, records, StoredValues.readAll(kv, keys.prefix()));
  }

  private void checkSeen(ConfigHistory history) {
    Revision current = history.now().revision();
    Revision revision = seen.orElse(current);
    if (revision.isAfter(current)) {
      throw new InvalidArgumentException(
          "seen", revision.toString(), "must be at most the store's revision, " + current);
    }
    if (revision.isBefore(current) && hasChangedAfter(revision, history)) {
      throw new GuardFailedException(
          ConfigUpdater.subject(keys.prefix()) + " has changed after revision " + revision,
          "review its current values, and pass their revision");
    }
  }

  private boolean hasChangedAfter(Revision revision, ConfigHistory history) {
    ConfigContent now = history.now().content();
    if (revision.equals(Revision.ZERO)) {
      return !now.isEmpty();
    }
    // A change that was undone since also counts: a colleague has decided against it.
    if (now.named().keySet().stream()
            .anyMatch(
                name -> history.now().modRevision(keys.prefix().concat(name)).isAfter(revision))
        || history.steps().stream().skip(1).anyMatch(step -> step.revision().isAfter(revision))) {
      return true;
    }
    try {
      RangeResult then = scope.store().kv().range(keys.values(), o -> o.atRevision(revision));
      return !ConfigContent.of(keys.prefix(), then.keyValues()).named().equals(now.named());
    } catch (CompactedException e) {
      return history.latest().isAfter(revision);
    }
  }

  private <T> T retry(Supplier<Optional<T>> attempt) {
    ConflictRetry retry = ConflictRetry.ofTransactions(LockSupport::parkNanos);
    for (int i = 0; i < ConflictRetry.ATTEMPTS_MAX; i++) {
      Optional<T> made = attempt.get();
      if (made.isPresent()) {
        return made.get();
      }
      retry.pause();
    }
    throw new ConflictException(ConfigUpdater.subject(keys.prefix()), ConflictRetry.ATTEMPTS_MAX);
  }

  private StoreLimits limits() {
    return scope.sessions().context().limits();
  }
}
