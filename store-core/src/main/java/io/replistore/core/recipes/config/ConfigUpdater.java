package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.ConflictException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.view.LiveView;
import io.replistore.core.recipes.request.ConflictRetry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  ConfigVersion<T> make(Consumer<ConfigEdit> change) {
    ConflictRetry retry = ConflictRetry.ofTransactions(LockSupport::parkNanos);
    Edit edit = null;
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
        edit = new Edit(stored, new ReadSet(limits.txnOpsMax()));
        change.accept(edit);
      }
      ReadSet used = new ReadSet(limits.txnOpsMax());
      used.addAll(edit.used);
      T value = checked(used.recording(stored.content(), new TreeMap<>(edit.edits)));
      // The view's listener may lag, and would then merge this change with the previous one.
      recorder.ifPresent(one -> one.observe(stored));
      Optional<Revision> made = commit(edit, unchanged(used, stored, edit.guards.size()));
      if (made.isPresent()) {
        recorder.ifPresent(one -> one.attribute(made.get(), store.cluster().self().toString(), ""));
        return new ConfigVersion<>(value, made.get());
      }
    }
    throw new ConflictException(subject(prefix), ConflictRetry.ATTEMPTS_MAX);
  }

  /** Whether a value that {@code edit} has read or written is different in {@code now}. */
  private boolean isOutdated(Edit edit, StoredValues now) {
    return edit.used.isAll()
        || edit.used.names().stream()
            .map(prefix::concat)
            .anyMatch(key -> !now.modRevision(key).equals(edit.stored.modRevision(key)));
  }

  /** Names a configuration in exceptions. */
  static String subject(Bytes prefix) {
    return "the configuration under " + prefix;
  }

  private T checked(ConfigValues values) {
    try {
      return ConfigContent.read(values, reader);
    } catch (RuntimeException e) {
      throw new ConfigRejectedException(subject(prefix), e);
    }
  }

  /** The conditions that the values in {@code used} are still as in {@code stored}. */
  private List<Compare> unchanged(ReadSet used, StoredValues stored, int guards) {
    List<Bytes> keys = used.names().stream().map(prefix::concat).toList();
    if (used.isAll()
        || keys.size() + 2 * guards > limits.txnOpsMax() // the guards are evaluated twice
        || keys.stream().anyMatch(key -> key.length() > limits.keyBytesMax())) {
      return List.of(
          Compare.modRevision(KeyRange.prefix(prefix)).isLessThan(stored.revision().next()));
    }
    return keys.stream()
        .map(key -> Compare.modRevision(key).isEqualTo(stored.modRevision(key)))
        .toList();
  }

  /** Commits a change, and returns its revision; empty if {@code unchanged} does not hold. */
  private Optional<Revision> commit(Edit edit, List<Compare> unchanged) {
    Compare[] guards = edit.guards.toArray(Compare[]::new);
    List<Compare> conditions = new ArrayList<>(edit.guards);
    conditions.addAll(unchanged);
    TxnResult result =
        store
            .txn()
            .when(conditions.toArray(Compare[]::new))
            .then(ops(prefix, edit.edits).toArray(Op[]::new))
            .orElse(Op.nested(TxnRequest.when(guards)))
            .commit();
    if (result.succeeded()) {
      return Optional.of(result.revision());
    }
    if (result.results().get(0) instanceof TxnResult guarded && !guarded.succeeded()) {
      throw new GuardFailedException(subject(prefix));
    }
    return Optional.empty();
  }

  /** Collects the edits of one change. Not thread-safe. */
  private static final class Edit implements ConfigEdit {
    private final StoredValues stored;
    private final ReadSet used;
    private final Map<Bytes, Optional<Bytes>> edits = new LinkedHashMap<>();
    private final List<Compare> guards = new ArrayList<>();

    Edit(StoredValues stored, ReadSet used) {
      this.stored = stored;
      this.used = used;
    }

    @Override
    public ConfigValues values() {
      return used.recording(stored.content(), Map.of());
    }

    @Override
    public ConfigEdit put(String name, Bytes value) {
      return set(name, Optional.of(value));
    }

    @Override
    public ConfigEdit delete(String name) {
      return set(name, Optional.empty());
    }

    private ConfigEdit set(String name, Optional<Bytes> value) {
      Bytes encoded = Codec.utf8().encode(name);
      if (encoded.isEmpty()) {
        throw new EmptyKeyException();
      }
      used.add(encoded);
      edits.put(encoded, value);
      return this;
    }

    @Override
    public ConfigEdit when(Compare... added) {
      for (Compare guard : added) {
        guards.add(Objects.requireNonNull(guard, "guard"));
      }
      return this;
    }
  }

  /**
   * The operations of a change below {@code prefix}, including the put of the key that equals it.
   */
  static List<Op> ops(Bytes prefix, Map<Bytes, Optional<Bytes>> edits) {
    List<Op> ops = new ArrayList<>();
    edits.forEach(
        (name, value) -> {
          Bytes key = prefix.concat(name);
          ops.add(value.isPresent() ? Op.put(key, value.get()) : Op.delete(key));
        });
    ops.add(Op.put(prefix, Bytes.empty()));
    return ops;
  }
}
