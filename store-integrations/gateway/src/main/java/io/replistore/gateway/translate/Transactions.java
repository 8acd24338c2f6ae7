package io.replistore.gateway.translate;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import io.replistore.gateway.shaded.etcd.KvPb;
import io.replistore.gateway.shaded.etcd.KvPb.Compare.CompareResult;
import io.replistore.gateway.shaded.etcd.KvPb.Compare.CompareTarget;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RequestOp;
import io.replistore.gateway.shaded.etcd.KvPb.ResponseOp;
import io.replistore.gateway.shaded.etcd.KvPb.TxnResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Transactions, including nested ones. */
public final class Transactions {
  /**
   * Represents a negative revision, which the store does not accept. The store rejects this value
   * too, but only if the branch is taken, so the error can be translated; see {@link ErrorMapping}.
   * No client can pass it; see {@link Wire#revision}.
   */
  static final Revision BELOW_ALL = Revision.of(Long.MAX_VALUE);

  private final BooleanSupplier isCompacted;
  private final boolean hasKeyTtls;

  private Transactions(BooleanSupplier isCompacted, boolean hasKeyTtls) {
    this.isCompacted = isCompacted;
    this.hasKeyTtls = hasKeyTtls;
  }

  /**
   * The requested transaction.
   *
   * @param isCompacted whether the store has ever been compacted
   */
  public static TxnRequest request(
      KvPb.TxnRequest request, BooleanSupplier isCompacted, boolean hasKeyTtls) {
    Transactions transactions = new Transactions(isCompacted, hasKeyTtls);
    transactions.check(request);
    return transactions.unchecked(request);
  }

  /**
   * Validates what does not depend on the store's contents, in etcd's order, because etcd reports
   * only the first error.
   */
  private void check(KvPb.TxnRequest request) {
    for (KvPb.Compare compare : request.getCompareList()) {
      if (compare.getKey().isEmpty()) {
        throw EtcdStatus.KEY_EMPTY.exception();
      }
    }
    request.getSuccessList().forEach(this::check);
    request.getFailureList().forEach(this::check);
  }

  private void check(RequestOp op) {
    switch (op.getRequestCase()) {
      case REQUEST_RANGE -> Reads.check(op.getRequestRange());
      case REQUEST_PUT -> Writes.check(op.getRequestPut(), hasKeyTtls);
      case REQUEST_DELETE_RANGE -> {
        if (op.getRequestDeleteRange().getKey().isEmpty()) {
          throw EtcdStatus.KEY_EMPTY.exception();
        }
      }
      case REQUEST_TXN -> check(op.getRequestTxn());
      case REQUEST_NOT_SET -> throw EtcdStatus.KEY_NOT_FOUND.exception();
    }
  }

  private TxnRequest unchecked(KvPb.TxnRequest request) {
    return new TxnRequest(
        request.getCompareList().stream().map(Transactions::compare).toList(),
        ops(request.getSuccessList()),
        ops(request.getFailureList()));
  }

  private static Compare compare(KvPb.Compare compare) {
    KeyRange range = Wire.range(compare.getKey(), compare.getRangeEnd());
    if (compare.getResult() == CompareResult.UNRECOGNIZED) {
      // In etcd this compare holds; only a value has to exist.
      long below = compare.getTarget() == CompareTarget.VALUE ? 0 : -1;
      return number(range, Compare.Target.VERSION, Compare.Operator.GREATER, below);
    }
    Compare.Operator operator =
        switch (compare.getResult()) {
          case EQUAL, UNRECOGNIZED -> Compare.Operator.EQUAL;
          case GREATER -> Compare.Operator.GREATER;
          case LESS -> Compare.Operator.LESS;
          case NOT_EQUAL -> Compare.Operator.NOT_EQUAL;
        };
    // An operand that is missing, or of another type, is 0 or empty.
    return switch (compare.getTarget()) {
      case VALUE -> new Compare.OfValue(range, operator, Wire.bytes(compare.getValue()));
      case CREATE ->
          number(range, Compare.Target.CREATE_REVISION, operator, compare.getCreateRevision());
      case MOD -> number(range, Compare.Target.MOD_REVISION, operator, compare.getModRevision());
      case LEASE -> number(range, Compare.Target.LEASE, operator, compare.getLease());
      case VERSION -> number(range, Compare.Target.VERSION, operator, compare.getVersion());
      // etcd treats it as equal, like 0 and the version of a missing key.
      case UNRECOGNIZED -> number(KeyRange.none(), Compare.Target.VERSION, operator, 0);
    };
  }

  private static Compare number(
      KeyRange range, Compare.Target target, Compare.Operator operator, long operand) {
    return new Compare.OfNumber(range, target, operator, operand);
  }

  private List<Op> ops(List<RequestOp> ops) {
    return ops.stream().map(this::op).toList();
  }

  private Op op(RequestOp op) {
    return switch (op.getRequestCase()) {
      case REQUEST_RANGE -> range(op.getRequestRange());
      case REQUEST_PUT -> Writes.op(op.getRequestPut(), hasKeyTtls);
      case REQUEST_DELETE_RANGE -> Writes.op(op.getRequestDeleteRange());
      case REQUEST_TXN -> new Op.Nested(unchecked(op.getRequestTxn()));
      case REQUEST_NOT_SET -> throw EtcdStatus.KEY_NOT_FOUND.exception();
    };
  }

  private Op range(RangeRequest request) {
    long revision = request.getRevision();
    RangeOptions options = Reads.rangeOptions(request);
    // Here etcd compares it with the compact revision, which is -1 at first.
    boolean isCompactedAway = revision < -1 || (revision == -1 && isCompacted.getAsBoolean());
    return new Op.Range(
        Reads.range(request), isCompactedAway ? options.atRevision(BELOW_ALL) : options);
  }

  static boolean onlyReads(KvPb.TxnRequest request) {
    return Stream.concat(request.getSuccessList().stream(), request.getFailureList().stream())
        .allMatch(
            op -> op.hasRequestRange() || (op.hasRequestTxn() && onlyReads(op.getRequestTxn())));
  }

  /** Whether the response may be stale: there are operations, and all are serializable reads. */
  public static boolean isSerializable(KvPb.TxnRequest request) {
    List<RequestOp> ops = new ArrayList<>(request.getSuccessList());
    ops.addAll(request.getFailureList());
    return !ops.isEmpty()
        && ops.stream()
            .allMatch(op -> op.hasRequestRange() && op.getRequestRange().getSerializable());
  }

  public static TxnResponse response(
      KvPb.TxnRequest request, TxnResult result, ResponseHeader header) {
    TxnResponse.Builder response =
        TxnResponse.newBuilder().setHeader(header).setSucceeded(result.succeeded());
    List<RequestOp> requested =
        result.succeeded() ? request.getSuccessList() : request.getFailureList();
    for (int i = 0; i < requested.size(); i++) {
      response.addResponses(response(requested.get(i), result.results().get(i)));
    }
    return response.build();
  }

  private static ResponseOp response(RequestOp requested, OpResult result) {
    ResponseHeader header =
        ResponseHeader.newBuilder().setRevision(result.revision().value()).build();
    ResponseOp.Builder response = ResponseOp.newBuilder();
    switch (result) {
      case RangeResult range ->
          response.setResponseRange(Reads.response(requested.getRequestRange(), range, header));
      case PutResult put -> response.setResponsePut(Writes.response(put, header));
      case DeleteResult delete -> response.setResponseDeleteRange(Writes.response(delete, header));
      case TxnResult txn ->
          response.setResponseTxn(response(requested.getRequestTxn(), txn, header));
    }
    return response.build();
  }
}
