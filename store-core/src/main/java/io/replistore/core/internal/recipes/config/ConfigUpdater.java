package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.ConflictException;
import io.replistore.api.kv.Compare;
import io.replistore.api.view.LiveView;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import io.replistore.core.internal.recipes.runtime.ConflictRetry;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Writes validated changes. A change is only committed if the values that the edit or the reader
 * has used are unchanged. The reader depends only on what it reads, so it would then accept the
 * content at the time of the commit, with the same result.
 *
 * <p>If they have listed the names, or used too many for one transaction, the condition is on the
 * modRevision of all keys below the prefix, as it always is before version 0.3.0. That does not
 * detect deleted keys, so every change also puts the key that equals the prefix.
 */
record ConfigUpdater<T>(
    ReplicatedStore store,
    Bytes prefix,
    ConfigReader<T> reader,
    LiveView view,
    StoreLimits limits,
    Optional<HistoryRecorder> recorder) {
  /** How often the edit may run. Attempts that only repeat the validation do not count. */
  private static final int EDITS_MAX = 20;

  ConfigVersion<T> make(Consumer<Edits> change) {
    ConflictRetry retry = ConflictRetry.ofTransactions(LockSupport::parkNanos);
    Edits edit = null;
    int edits = 0;
    for (int attempt = 1; attempt <= ConflictRetry.ATTEMPTS_MAX; attempt++) {
      if (attempt > 1) {
        retry.pause();
      }
      StoredValues stored = StoredValues.read(store, prefix, view);
      if (edit == null || isOutdated(edit, stored)) {
        if (edits++ == EDITS_MAX) {
          throw new ConflictException(subject(prefix), attempt - 1);
        }
        edit = new Edits(stored, limits);
        change.accept(edit);
      }
      ReadSet used = new ReadSet(limits.txnOpsMax());
      used.addAll(edit.used);
      T value = checked(stored.content(), edit, used);
      // The view's listener may lag, and would then merge this change with the previous one.
      recorder.ifPresent(one -> one.observe(stored));
      Optional<Revision> made =
          edit.commit(store.txn(), unchanged(used, stored, edit.guards.size()), edit.ops());
      if (made.isPresent()) {
        recorder.ifPresent(one -> one.attribute(made.get(), ""));
        return new ConfigVersion<>(value, made.get());
      }
    }
    throw new ConflictException(subject(prefix), ConflictRetry.ATTEMPTS_MAX);
  }

  /** Whether a value that {@code edit} has read or written is different in {@code now}. */
  private boolean isOutdated(Edits edit, StoredValues now) {
    return edit.used.isAll()
        || edit.used.names().stream()
            .map(prefix::concat)
            .anyMatch(key -> !now.modRevision(key).equals(edit.stored.modRevision(key)));
  }

  /** Names a configuration in exceptions. */
  static String subject(Bytes prefix) {
    return "the configuration under " + prefix;
  }

  private T checked(ConfigContent stored, Edits edit, ReadSet used) {
    ConfigValues values = used.recording(stored, new TreeMap<>(edit.edits));
    try {
      return ConfigContent.read(values, reader);
    } catch (RuntimeException e) {
      ConfigContent content = stored.with(edit.edits);
      throw ConfigRejectedException.masked(
          subject(prefix), MaskedFailure.of(e, content), text -> RejectionText.mask(text, content));
    }
  }

  /** The conditions that the values in {@code used} are still as in {@code stored}. */
  private List<Compare> unchanged(ReadSet used, StoredValues stored, int guards) {
    List<Bytes> keys = used.names().stream().map(prefix::concat).toList();
    if (used.isAll()
        || keys.size() + 2 * guards > limits.txnOpsMax() // the guards are evaluated twice
        || keys.stream().anyMatch(key -> key.length() > limits.keyBytesMax())) {
      return List.of(stored.noPutSince());
    }
    return keys.stream()
        .map(key -> Compare.modRevision(key).isEqualTo(stored.modRevision(key)))
        .toList();
  }
}
