package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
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
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.request.ConflictRetry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Writes validated changes. A change is only committed if nothing below the prefix has changed
 * since the configuration was read and validated. This is a condition on the modRevision of all
 * keys below the prefix. It does not detect deleted keys, so every change also puts the key that
 * equals the prefix.
 */
record ConfigUpdater<T>(ReplicatedStore store, Bytes prefix, ConfigReader<T> reader) {
  private static final int ATTEMPTS_MAX = 20;

  ConfigVersion<T> make(Consumer<ConfigEdit> change) {
    ConflictRetry retry = ConflictRetry.ofTransactions(LockSupport::parkNanos);
    for (int attempt = 1; ; attempt++) {
      RangeResult before = store.kv().range(KeyRange.prefix(prefix));
      Edit edit = new Edit(ConfigContent.of(prefix, before.keyValues()));
      change.accept(edit);
      T value = checked(edit.content.with(edit.edits));
      Optional<Revision> made = commit(edit, before.revision());
      if (made.isPresent()) {
        return new ConfigVersion<>(value, made.get());
      }
      if (attempt == ATTEMPTS_MAX) {
        throw new ConflictException(attempt);
      }
      retry.pause();
    }
  }

  private T checked(ConfigContent content) {
    try {
      return content.readBy(reader);
    } catch (RuntimeException e) {
      throw new ConfigRejectedException(e);
    }
  }

  /**
   * Commits a change, and returns its revision; empty if the configuration was changed since {@code
   * read}.
   */
  private Optional<Revision> commit(Edit edit, Revision read) {
    Compare[] guards = edit.guards.toArray(Compare[]::new);
    List<Compare> conditions = new ArrayList<>(edit.guards);
    conditions.add(Compare.modRevision(KeyRange.prefix(prefix)).isLessThan(read.next()));
    TxnResult result =
        store
            .txn()
            .when(conditions.toArray(Compare[]::new))
            .then(edit.ops(prefix).toArray(Op[]::new))
            .orElse(Op.nested(TxnRequest.when(guards)))
            .commit();
    if (result.succeeded()) {
      return Optional.of(result.revision());
    }
    if (result.results().get(0) instanceof TxnResult guarded && !guarded.succeeded()) {
      throw new GuardFailedException();
    }
    return Optional.empty();
  }

  /** Collects the edits of one change. Not thread-safe. */
  private static final class Edit implements ConfigEdit {
    private final ConfigContent content;
    private final Map<Bytes, Optional<Bytes>> edits = new LinkedHashMap<>();
    private final List<Compare> guards = new ArrayList<>();

    Edit(ConfigContent content) {
      this.content = content;
    }

    @Override
    public ConfigValues values() {
      return content;
    }

    @Override
    public ConfigEdit put(String name, Bytes value) {
      edits.put(encoded(name), Optional.of(value));
      return this;
    }

    @Override
    public ConfigEdit delete(String name) {
      edits.put(encoded(name), Optional.empty());
      return this;
    }

    private static Bytes encoded(String name) {
      Bytes encoded = Codec.utf8().encode(name);
      if (encoded.isEmpty()) {
        throw new EmptyKeyException();
      }
      return encoded;
    }

    @Override
    public ConfigEdit when(Compare... added) {
      for (Compare guard : added) {
        guards.add(Objects.requireNonNull(guard, "guard"));
      }
      return this;
    }

    /**
     * The operations of the change below {@code prefix}, including the put of the key that equals
     * it.
     */
    List<Op> ops(Bytes prefix) {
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
}
