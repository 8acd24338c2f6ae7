package io.replistore.gateway.service.kv;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.internal.UncountedRanges;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnResult;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.FencedWrite;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.RecipeExtensions;
import io.replistore.gateway.service.flow.CancellableFuture;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.CompactionRequest;
import io.replistore.gateway.shaded.etcd.KvPb.CompactionResponse;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeResponse;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutResponse;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeResponse;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.etcd.KvPb.TxnResponse;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Reads;
import io.replistore.gateway.translate.Transactions;
import io.replistore.gateway.translate.Wire;
import io.replistore.gateway.translate.Writes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The KV service: reads, writes and transactions. */
public final class KeyValueCalls {
  private final GatewayContext context;

  public KeyValueCalls(GatewayContext context) {
    this.context = context;
  }

  public List<Call<?, ?>> all() {
    return List.of(
        new Call.Single<>(KVGrpc.getRangeMethod(), this::range),
        RangeStream.call(context, null),
        new Call.Single<>(KVGrpc.getPutMethod(), this::put),
        new Call.Single<>(KVGrpc.getDeleteRangeMethod(), this::delete),
        new Call.Single<>(KVGrpc.getTxnMethod(), this::txn),
        new Call.Single<>(KVGrpc.getCompactMethod(), this::compact));
  }

  private CompletableFuture<RangeResponse> range(RangeRequest request, Caller caller) {
    KeyRange range = Reads.range(request);
    if (Reads.isGet(request)) {
      return caller
          .async()
          .kv()
          .get(range.start(), o -> caller.limited(Reads.getOptions(request)))
          .thenApply(result -> Reads.response(request, result, context.header(result.header())));
    }
    AsyncKeyValueStore kv = caller.async().kv();
    RangeOptions options = caller.limited(Reads.rangeOptions(request));
    CompletableFuture<RangeResult> read =
        caller.extensions().get(ExtensionNames.UNCOUNTED) == null
            ? kv.range(range, _ -> options)
            : UncountedRanges.of(kv).uncountedRange(range, options);
    return read.thenApply(
        result -> Reads.response(request, result, context.header(result.header())));
  }

  private CompletableFuture<PutResponse> put(PutRequest request, Caller caller) {
    Op.Put put = Writes.op(request, RecipeExtensions.hasKeyTtls(caller));
    return FencedWrite.commit(
            caller, request.getPrevKv(), (store, timeout) -> put(store.kv(), put, timeout))
        .thenApply(result -> Writes.response(result, context.header(result.header())));
  }

  private static CompletableFuture<PutResult> put(
      AsyncKeyValueStore kv, Op.Put put, Duration timeout) {
    Bytes value = put.value();
    return value == null
        ? kv.touch(put.key(), o -> put.options().timeout(timeout))
        : kv.put(put.key(), value, o -> put.options().timeout(timeout));
  }

  private CompletableFuture<DeleteRangeResponse> delete(DeleteRangeRequest request, Caller caller) {
    Op.Delete delete = Writes.op(request);
    return FencedWrite.commit(
            caller,
            request.getPrevKv(),
            (store, timeout) ->
                store.kv().delete(delete.range(), o -> delete.options().timeout(timeout)))
        .thenApply(result -> Writes.response(result, context.header(result.header())));
  }

  private CompletableFuture<TxnResponse> txn(TxnRequest request, Caller caller) {
    io.replistore.api.kv.TxnRequest txn =
        Transactions.request(
            request,
            () -> caller.store().status().compactRevision().isPresent(),
            RecipeExtensions.hasKeyTtls(caller));
    Function<TxnResult, TxnResponse> response =
        result -> Transactions.response(request, result, context.header(result.header()));
    if (!txn.onlyReads()) {
      return FencedWrite.commit(
              caller,
              (store, timeout) ->
                  RecipeExtensions.withReserve(caller, store).txn(txn, o -> o.timeout(timeout)))
          .thenApply(response);
    }
    RecipeExtensions.reply(caller);
    TxnOptions options = caller.limited(TxnOptions.DEFAULT);
    CompletableFuture<TxnResult> read =
        caller
            .async()
            .txn(txn, o -> Transactions.isSerializable(request) ? options.serializable() : options);
    return UsageExtension.addTo(
        caller.permit().after(read).thenApply(response), request, caller, context);
  }

  private CompletableFuture<CompactionResponse> compact(CompactionRequest request, Caller caller) {
    if (request.getRevision() < 0) {
      throw EtcdStatus.COMPACTED.exception();
    }
    Revision revision = Wire.revision(request.getRevision());
    CompletableFuture<CompactResult> compacted =
        request.getPhysical()
            // Removing old versions may take long. Finding a leader must not.
            ? CancellableFuture.of(context.led(caller))
                .then(led ->
                    FencedWrite.commit(
                        caller,
                        (store, timeout) ->
                            store
                                .kv()
                                .compact(
                                    revision, o -> o.physically().timeout(caller.clientTimeout()))))
            : FencedWrite.commit(
                caller, (store, timeout) -> store.kv().compact(revision, o -> o.timeout(timeout)));
    return compacted.thenApply(result ->
        CompactionResponse.newBuilder().setHeader(context.header(result.header())).build());
  }
}
