package io.replistore.core.internal.frontend.scope;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.internal.UncountedRanges;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.CompactOptions;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The key-value API of a scope: translates keys and enforces the scope's restriction. */
record ScopedKeyValueStore(
    KeyValueStore store, KeyPrefix prefix, NamespacedResponses responses, Restriction restriction)
    implements KeyValueStore {
  @Override
  public PutResult put(Bytes key, Bytes value, UnaryOperator<PutOptions> options) {
    restriction.checkChange("put");
    return responses.of(() -> store.put(prefix.whole(key), value, options), responses::put);
  }

  @Override
  public PutResult touch(Bytes key, UnaryOperator<PutOptions> options) {
    restriction.checkChange("touch");
    return responses.of(() -> store.touch(prefix.whole(key), options), responses::put);
  }

  @Override
  public GetResult get(Bytes key, UnaryOperator<GetOptions> options) {
    return responses.of(() -> store.get(prefix.whole(key), options), responses::get);
  }

  @Override
  public RangeResult range(KeyRange range, UnaryOperator<RangeOptions> options) {
    return responses.of(() -> store.range(prefix.whole(range), options), responses::range);
  }

  @Override
  public Stream<KeyValue> stream(KeyRange range, UnaryOperator<RangeOptions> options) {
    return store.stream(prefix.whole(range), options).map(prefix::own);
  }

  @Override
  public DeleteResult delete(KeyRange range, UnaryOperator<DeleteOptions> options) {
    restriction.checkChange("delete");
    return responses.of(() -> store.delete(prefix.whole(range), options), responses::delete);
  }

  @Override
  public CompactResult compact(Revision revision, UnaryOperator<CompactOptions> options) {
    throw restriction.rejection("compact");
  }

  /** The calls of {@link ScopedKeyValueStore} as futures. */
  record Async(
      AsyncKeyValueStore store,
      KeyPrefix prefix,
      NamespacedResponses responses,
      Restriction restriction)
      implements AsyncKeyValueStore, UncountedRanges {
    @Override
    public CompletableFuture<PutResult> put(
        Bytes key, Bytes value, UnaryOperator<PutOptions> options) {
      return restriction.change(
          "put",
          () ->
              responses.later(() -> store.put(prefix.whole(key), value, options), responses::put));
    }

    @Override
    public CompletableFuture<PutResult> touch(Bytes key, UnaryOperator<PutOptions> options) {
      return restriction.change(
          "touch",
          () -> responses.later(() -> store.touch(prefix.whole(key), options), responses::put));
    }

    @Override
    public CompletableFuture<GetResult> get(Bytes key, UnaryOperator<GetOptions> options) {
      return responses.later(() -> store.get(prefix.whole(key), options), responses::get);
    }

    @Override
    public CompletableFuture<RangeResult> range(
        KeyRange range, UnaryOperator<RangeOptions> options) {
      return responses.later(() -> store.range(prefix.whole(range), options), responses::range);
    }

    @Override
    public CompletableFuture<RangeResult> uncountedRange(KeyRange range, RangeOptions options) {
      return responses.later(
          () -> UncountedRanges.of(store).uncountedRange(prefix.whole(range), options),
          responses::range);
    }

    @Override
    public CompletableFuture<DeleteResult> delete(
        KeyRange range, UnaryOperator<DeleteOptions> options) {
      return restriction.change(
          "delete",
          () ->
              responses.later(() -> store.delete(prefix.whole(range), options), responses::delete));
    }

    @Override
    public CompletableFuture<CompactResult> compact(
        Revision revision, UnaryOperator<CompactOptions> options) {
      return restriction.rejected("compact");
    }
  }
}
