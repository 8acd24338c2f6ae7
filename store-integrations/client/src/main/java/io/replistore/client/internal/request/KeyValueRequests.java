package io.replistore.client.internal.request;

import io.replistore.api.Bytes;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.ReadConsistency;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.client.internal.route.Call;
import io.replistore.client.internal.route.Call.Kind;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Rejection;
import io.replistore.client.internal.watch.Watchers;
import io.replistore.client.internal.wire.Requests;
import io.replistore.client.internal.wire.Responses;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.frontend.RequestValidator;
import io.replistore.core.internal.frontend.Touches;
import io.replistore.core.internal.frontend.TxnPuts;
import io.replistore.core.internal.frontend.TxnReads;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The key-value requests. Invalid arguments are thrown, and everything else fails the future. */
public final class KeyValueRequests {
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Map<String, String> KEY_TTL = Map.of(ExtensionNames.KEY_TTL, "1");

  private final Calls calls;
  private final Position position;
  private final TtlWrites ttls;
  private final Map<String, String> ofWrites;
  private final RequestValidator validator;
  private final Explanations explanations;

  public KeyValueRequests(
      Calls calls, Position position, LeaseRequests leases, Watchers watchers, StoreLimits limits) {
    this.calls = calls;
    this.position = position;
    this.ttls = new TtlWrites(calls, leases);
    this.ofWrites = Map.of();
    this.validator = new RequestValidator(limits);
    this.explanations =
        new Explanations(
            calls,
            position,
            (txn, deadline) -> send(txn, Kind.READ, Map.of(), deadline),
            leases,
            watchers,
            limits);
  }

  private KeyValueRequests(KeyValueRequests ordinary) {
    this.calls = ordinary.calls;
    this.position = ordinary.position;
    this.ttls = ordinary.ttls;
    this.ofWrites = LeaseRequests.RESERVE;
    this.validator = ordinary.validator.withReserve();
    this.explanations = ordinary.explanations;
  }

  /** Requests whose transactions ask for the reserve above the quota. */
  public KeyValueRequests withReserve() {
    return new KeyValueRequests(this);
  }

  public RequestValidator validator() {
    return validator;
  }

  public CompletableFuture<PutResult> put(Op.Put put, Deadline deadline) {
    validator.checkPut(put);
    if (Touches.renews(put)) {
      return explained(renew(TxnRequest.when().then(put), deadline), put, deadline)
          .thenApply(result -> (PutResult) result.results().getFirst());
    }
    CompletableFuture<PutResult> result =
        put.options().ttl().isEmpty()
            ? send(put, deadline)
            : ttls.send(
                TxnRequest.when().then(put),
                deadline,
                txn -> send((Op.Put) txn.success().getFirst(), deadline));
    return explained(result, put, deadline);
  }

  private CompletableFuture<PutResult> send(Op.Put put, Deadline deadline) {
    Call<KvPb.PutRequest, KvPb.PutResponse> call =
        new Call<>(
            "put",
            Kind.WRITE,
            KVGrpc.getPutMethod(),
            Requests.put(put),
            KvPb.PutResponse::getHeader);
    return calls
        .send(put.options().ttl().isEmpty() ? call : call.with(KEY_TTL, replies -> {}), deadline)
        .thenApply(response -> Responses.put(position.header(response.getHeader()), response));
  }

  public CompletableFuture<DeleteResult> delete(Op.Delete delete, Deadline deadline) {
    validator.checkRange(delete.range());
    return explained(
            calls.send(
                new Call<>(
                    "delete",
                    Kind.WRITE,
                    KVGrpc.getDeleteRangeMethod(),
                    Requests.delete(delete),
                    KvPb.DeleteRangeResponse::getHeader),
                deadline),
            delete,
            deadline)
        .thenApply(response -> Responses.delete(position.header(response.getHeader()), response));
  }

  public CompletableFuture<RangeResult> range(Op.Range read, Deadline deadline) {
    return range(read, Map.of(), deadline);
  }

  /** Reads a page of a stream. A gateway does not count the rest of the range for it; etcd does. */
  public CompletableFuture<RangeResult> page(Op.Range read, Deadline deadline) {
    return range(read, Map.of(ExtensionNames.UNCOUNTED, "1"), deadline);
  }

  private CompletableFuture<RangeResult> range(
      Op.Range read, Map<String, String> extensions, Deadline deadline) {
    validator.checkRange(read.range());
    GetOptions options = read.options().read();
    CompletableFuture<RangeResult> result =
        read(
            options.consistency(),
            options.notOlderThan().orElse(Revision.ZERO),
            deadline,
            kind ->
                calls
                    .send(
                        new Call<>(
                                "this read",
                                kind,
                                KVGrpc.getRangeMethod(),
                                Requests.range(read, kind == Kind.SERIALIZABLE),
                                KvPb.RangeResponse::getHeader)
                            .with(extensions, replies -> {}),
                        deadline)
                    .thenApply(response ->
                        Responses.range(position.header(response.getHeader()), response)));
    return explained(result, read, deadline);
  }

  public CompletableFuture<TxnResult> txn(
      TxnRequest request, ReadConsistency consistency, Deadline deadline) {
    if (!validator.needsCluster(request, position)) {
      return checkedTxn(validator.checkTxn(request, position), consistency, deadline);
    }
    // Only a response shows whether the guard of another client or member is of this cluster.
    return send(TxnRequest.when(), Kind.SERIALIZABLE, Map.of(), deadline)
        .thenCompose(_ -> checkedTxn(validator.checkTxn(request, position), consistency, deadline));
  }

  private CompletableFuture<TxnResult> checkedTxn(
      TxnRequest request, ReadConsistency consistency, Deadline deadline) {
    CompletableFuture<TxnResult> result =
        request.onlyReads()
            ? read(
                consistency,
                TxnReads.notOlderThan(request),
                deadline,
                kind -> send(request, kind, Map.of(), deadline))
            : renew(request, deadline);
    return explained(result, new Op.Nested(request), deadline);
  }

  /** Writes {@code request}, after reading the TTLs that its {@link Touches} renew. */
  private CompletableFuture<TxnResult> renew(TxnRequest request, Deadline deadline) {
    List<Bytes> keys = Touches.keys(request);
    return keys.isEmpty()
        ? write(request, deadline)
        : ttls.ownLeases(keys, read -> range(read, deadline), deadline)
            .thenCompose(leases -> write(Touches.resolve(request, leases), deadline))
            .thenApply(result -> Touches.result(request, result));
  }

  private CompletableFuture<TxnResult> write(TxnRequest request, Deadline deadline) {
    return TxnPuts.firstTtl(request).isEmpty()
        ? send(request, Kind.WRITE, ofWrites, deadline)
        : ttls.send(request, deadline, txn -> send(txn, Kind.WRITE, KEY_TTL, deadline));
  }

  private CompletableFuture<TxnResult> send(
      TxnRequest request, Kind kind, Map<String, String> extensions, Deadline deadline) {
    return calls
        .send(
            new Call<>(
                    "this transaction",
                    kind,
                    KVGrpc.getTxnMethod(),
                    Requests.txn(request, kind == Kind.SERIALIZABLE),
                    KvPb.TxnResponse::getHeader)
                .with(extensions, replies -> {}),
            deadline)
        .thenApply(
            response -> Responses.txn(position.header(response.getHeader()), request, response));
  }

  public CompletableFuture<CompactResult> compact(
      Revision revision, boolean isPhysical, Deadline deadline) {
    long known = position.revision();
    KvPb.CompactionRequest request =
        KvPb.CompactionRequest.newBuilder()
            .setRevision(revision.value())
            .setPhysical(isPhysical)
            .build();
    return calls
        .send(
            new Call<>(
                "compact",
                Kind.OTHER_WRITE,
                KVGrpc.getCompactMethod(),
                request,
                KvPb.CompactionResponse::getHeader),
            deadline)
        .exceptionallyCompose(failure ->
            explanations
                .ofCompaction(failure, revision)
                .thenCompose(CompletableFuture::failedFuture))
        .thenApply(response -> new CompactResult(position.header(response.getHeader(), known)));
  }

  /**
   * A serializable read that is older than an earlier response is repeated as a linearizable one.
   */
  private <R extends Result> CompletableFuture<R> read(
      ReadConsistency consistency,
      Revision notOlderThan,
      Deadline deadline,
      Function<Kind, CompletableFuture<R>> attempt) {
    if (consistency == ReadConsistency.LINEARIZABLE) {
      return readLinearizably(notOlderThan, deadline, attempt);
    }
    long floor = Math.max(position.revision(), notOlderThan.value());
    CompletableFuture<R> first = attempt.apply(Kind.SERIALIZABLE);
    return first
        .handle((result, failure) ->
            failure == null
                ? result.revision().value() < floor
                : CallFailure.rejectionOf(failure) == Rejection.FUTURE_REVISION)
        .thenCompose(
            isBehind -> isBehind ? readLinearizably(notOlderThan, deadline, attempt) : first);
  }

  /** Polls if {@code notOlderThan} is still in the future. */
  private <R extends Result> CompletableFuture<R> readLinearizably(
      Revision notOlderThan, Deadline deadline, Function<Kind, CompletableFuture<R>> attempt) {
    CompletableFuture<R> read = attempt.apply(Kind.READ);
    return notOlderThan.value() == 0
        ? read
        : read.thenCompose(result ->
            result.revision().isBefore(notOlderThan)
                ? calls
                    .pause(POLL)
                    .thenCompose(done -> readLinearizably(notOlderThan, deadline, attempt))
                : CompletableFuture.completedFuture(result));
  }

  private <T> CompletableFuture<T> explained(
      CompletableFuture<T> result, Op op, Deadline deadline) {
    return result.exceptionallyCompose(failure ->
        explanations.of(failure, op, deadline).thenCompose(CompletableFuture::failedFuture));
  }
}
