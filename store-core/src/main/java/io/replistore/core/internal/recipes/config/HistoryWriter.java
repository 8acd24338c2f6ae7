package io.replistore.core.internal.recipes.config;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.CompactedException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.config.stored.Authorship;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.ConfigDiff;
import io.replistore.core.internal.recipes.config.stored.Fields;
import io.replistore.core.internal.recipes.config.stored.Fingerprint;
import io.replistore.core.internal.recipes.config.stored.HistoryHead;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Adds an observed change to the stored history. If several views try that, the condition on the
 * head lets one of them succeed. Never blocks.
 */
record HistoryWriter(
    AsyncStore store,
    HistoryKeys keys,
    StoreLimits limits,
    int versionsMax,
    Fingerprint.Cache fingerprints) {
  /** Two states of a view, which may have the same values. */
  record Observation(StoredValues before, StoredValues after, Authorship seen) {
    ConfigDiff diff() {
      return ConfigDiff.between(before, after);
    }

    boolean isChange() {
      return !diff().edits().isEmpty();
    }
  }

  /** Completes with false if it must be repeated, because the history has changed meanwhile. */
  CompletableFuture<Boolean> write(Observation change, Map<Revision, Authorship> authors) {
    return store
        .kv()
        .range(keys.heads(), o -> o)
        .thenCompose(
            found -> new Attempt(this, change, authors, keys.headIn(found.keyValues())).run());
  }

  CompletableFuture<StoredValues> valuesAt(Revision revision) {
    return store
        .kv()
        .range(keys.values(), o -> o.atRevision(revision))
        .thenApply(all -> StoredValues.of(keys.prefix(), revision, all.keyValues()));
  }

  /** The values of the newest version of {@code head}; empty if they are lost. */
  private CompletableFuture<Optional<ConfigContent>> contentOf(HistoryHead head) {
    Optional<ConfigContent> known = head.copiedContent();
    if (known.isPresent()) {
      return completedFuture(known);
    }
    return valuesAt(head.seenAt())
        .thenApply(old -> Optional.of(old.content()).filter(head::endsWith))
        .exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof CompactedException
                ? completedFuture(Optional.empty())
                : CompletableFuture.failedFuture(failure));
  }

  private record Attempt(
      HistoryWriter writer,
      Observation change,
      Map<Revision, Authorship> authors,
      Optional<KeyValue> stored) {
    CompletableFuture<Boolean> run() {
      StoredValues before = change.before();
      if (stored.isEmpty()) {
        return change.isChange()
            ? append(HistoryHead.startingAt(before, writer.fingerprints.get(before)), change.diff())
            : completedFuture(true);
      }
      HistoryHead head = HistoryHead.decode(stored.get()).orElse(null);
      if (head == null) {
        return discard();
      }
      if (!change.after().revision().isAfter(head.seenAt()) || isNewest(head, change.after())) {
        HistoryHead attributed = head.withAuthors(authors);
        return attributed.equals(head) ? completedFuture(true) : commit(List.of(put(attributed)));
      }
      if (isNewest(head, before)) {
        return append(head.alsoSeenAt(before.revision()), change.diff());
      }
      return writer
          .contentOf(head)
          .thenCompose(base ->
              base.isPresent()
                  ? append(head, ConfigDiff.between(base.get(), change.after().content()))
                  : restart(head));
    }

    /**
     * Replaces a history whose versions cannot be computed. Values from before it may have been
     * erased.
     */
    private CompletableFuture<Boolean> restart(HistoryHead lost) {
      boolean isKnown = change.isChange() && !change.before().revision().isBefore(lost.seenAt());
      StoredValues first = isKnown ? change.before() : change.after();
      HistoryHead head = HistoryHead.startingAt(first, writer.fingerprints.get(first));
      return commit(List.of(Op.delete(writer.keys.diffs()), put(head))).thenApply(made -> false);
    }

    private boolean isNewest(HistoryHead head, StoredValues state) {
      return head.digest().equals(writer.fingerprints.get(state).digest());
    }

    private CompletableFuture<Boolean> append(HistoryHead head, ConfigDiff diff) {
      HistoryKeys keys = writer.keys;

      Bytes encoded = diff.encode(layout());
      HistoryHead.Version version =
          head.next(diff, encoded.length(), change.after(), change.seen());
      HistoryHead next =
          head.with(
                  version,
                  change.after(),
                  writer.fingerprints.get(change.after()),
                  writer.limits,
                  writer.versionsMax)
              .withAuthors(authors);
      List<Op> ops = new ArrayList<>();
      ops.add(put(next));
      if (layout() == Fields.Layout.BINARY) {
        ops.add(Op.delete(keys.head(Fields.Layout.TEXT)));
      }
      HistoryHead.Version oldest = next.versions().getFirst();
      ops.add(
          Op.delete(
              keys.diffsBefore(oldest.bytes() > 0 ? oldest.revision() : oldest.revision().next())));
      if (next.newest().bytes() > 0) {
        ops.add(put(keys.diff(version.revision()), encoded));
      }
      return commit(ops);
    }

    private Fields.Layout layout() {
      return stored.map(head -> Fields.Layout.of(head.value())).orElse(Fields.Layout.TEXT);
    }

    private Op put(HistoryHead head) {
      return put(writer.keys.head(layout()), head.encode(layout()));
    }

    private Op put(Bytes key, Bytes value) {
      if (stored.isPresent() || !change.after().entries().isEmpty()) {
        return Op.put(key, value);
      }
      // The whole namespace may have been deleted, and then no view will sweep it again.
      Duration ttl =
          Collections.min(List.of(HistorySweeper.RETENTION, writer.limits.leaseTtlMax()));
      return Op.put(key, value, o -> o.ttl(ttl));
    }

    /** Deletes a damaged history, so that the next attempt starts one. */
    private CompletableFuture<Boolean> discard() {
      return commit(List.of(Op.delete(writer.keys.heads()), Op.delete(writer.keys.diffs())))
          .thenApply(deleted -> false);
    }

    private CompletableFuture<Boolean> commit(List<Op> ops) {

      return writer
          .store
          .txn(TxnRequest.when(writer.keys.isHead(stored)).then(ops))
          .thenApply(TxnResult::succeeded);
    }
  }
}
