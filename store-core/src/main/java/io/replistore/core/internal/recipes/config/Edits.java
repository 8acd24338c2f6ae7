package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the edits of one change, and commits them. Not thread-safe. */
final class Edits implements ConfigEdit {
  final StoredValues stored;
  final ReadSet used;

  /** By name. An empty edit deletes the value. */
  final Map<Bytes, Optional<Bytes>> edits = new LinkedHashMap<>();

  final List<Compare> guards = new ArrayList<>();

  Edits(StoredValues stored, StoreLimits limits) {
    this.stored = stored;
    this.used = new ReadSet(limits.txnOpsMax());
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

  /** The operations of the change, including the put of the key that equals the prefix. */
  List<Op> ops() {
    List<Op> ops = new ArrayList<>();
    edits.forEach((name, value) -> {
      Bytes key = stored.prefix().concat(name);
      ops.add(value.isPresent() ? Op.put(key, value.get()) : Op.delete(key));
    });
    ops.add(Op.put(stored.prefix(), Bytes.empty()));
    return ops;
  }

  /**
   * Commits {@code ops} under the guards, and returns the revision; empty if {@code unchanged} does
   * not hold.
   */
  Optional<Revision> commit(Txn txn, List<Compare> unchanged, List<Op> ops) {
    TxnResult result =
        txn.when(Stream.concat(guards.stream(), unchanged.stream()).toList())
            .then(ops)
            .orElse(Op.nested(TxnRequest.when(guards)))
            .commit();
    if (result.succeeded()) {
      return Optional.of(result.revision());
    }
    if (result.results().getFirst() instanceof TxnResult guarded && !guarded.succeeded()) {
      throw new GuardFailedException(ConfigUpdater.subject(stored.prefix()));
    }
    return Optional.empty();
  }
}
