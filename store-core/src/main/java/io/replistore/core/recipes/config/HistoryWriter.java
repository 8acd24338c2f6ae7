package io.replistore.core.recipes.config;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.CompactedException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.util.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Adds an observed change to the stored history. All views try that, and the condition on the head
 * lets one of them succeed. It never blocks.
 */
record HistoryWriter(
    AsyncStore store, HistoryKeys keys, StoreLimits limits, Fingerprint.Cache fingerprints) {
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
        .get(keys.head(), o -> o)
        .thenCompose(found -> new Attempt(this, change, authors, found.find()).run());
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
        .exceptionallyCompose(
            failure ->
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
        return attributed.equals(head)
            ? completedFuture(true)
            : commit(List.of(put(writer.keys.head(), attributed.encode())));
      }
      if (isNewest(head, before)) {
        return append(head, change.diff());
      }
      return writer
          .contentOf(head)
          .thenCompose(
              base ->
                  base.isPresent()
                      ? append(head, ConfigDiff.between(base.get(), change.after().content()))
                      : discard());
    }

    private boolean isNewest(HistoryHead head, StoredValues state) {
      return head.digest().equals(writer.fingerprints.get(state).digest());
    }

    private CompletableFuture<Boolean> append(HistoryHead head, ConfigDiff diff) {
      HistoryKeys keys = writer.keys;

      HistoryHead.Version version = head.next(diff, change.after(), change.seen());
      HistoryHead next =
          head.with(version, change.after(), writer.fingerprints.get(change.after()), writer.limits)
              .withAuthors(authors);
      List<Op> ops = new ArrayList<>();
      ops.add(put(keys.head(), next.encode()));
      HistoryHead.Version oldest = next.versions().get(0);
      ops.add(
          Op.delete(
              keys.diffsBefore(oldest.bytes() > 0 ? oldest.revision() : oldest.revision().next())));
      if (next.newest().bytes() > 0) {
        ops.add(put(keys.diff(version.revision()), diff.encode()));
      }
      return commit(ops);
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

    /** Deletes a history whose versions cannot be computed, so that the next attempt starts one. */
    private CompletableFuture<Boolean> discard() {
      return commit(List.of(Op.delete(writer.keys.all()))).thenApply(deleted -> false);
    }

    private CompletableFuture<Boolean> commit(List<Op> ops) {
      Revision read = stored.map(KeyValue::modRevision).orElse(Revision.ZERO);
      Compare unchanged = Compare.modRevision(writer.keys.head()).isEqualTo(read);
      return writer
          .store
          .txn(TxnRequest.when(unchanged).then(ops.toArray(Op[]::new)))
          .thenApply(TxnResult::succeeded);
    }
  }
}
