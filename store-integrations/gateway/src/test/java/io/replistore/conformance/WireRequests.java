package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import io.replistore.gateway.shaded.etcd.KvPb.Compare;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RequestOp;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.google.protobuf.ByteString;

/** The requests of a transcript as protobuf messages, which can also express invalid requests. */
final class WireRequests {
  private WireRequests() {}

  static ByteString bytes(JsonNode node) {
    return ByteString.copyFrom(RequestReader.bytes(node).toByteArray());
  }

  static RangeRequest range(JsonNode op) {
    RangeRequest.Builder request =
        RangeRequest.newBuilder()
            .setKey(bytes(op.path("key")))
            .setRangeEnd(bytes(op.path("end")))
            .setRevision(op.path("rev").asLong())
            .setLimit(op.path("limit").asLong())
            .setMinModRevision(op.path("minMod").asLong())
            .setMaxModRevision(op.path("maxMod").asLong())
            .setMinCreateRevision(op.path("minCreate").asLong())
            .setMaxCreateRevision(op.path("maxCreate").asLong())
            .setKeysOnly(op.path("keysOnly").asBoolean())
            .setCountOnly(op.path("countOnly").asBoolean())
            .setSerializable(op.path("serializable").asBoolean())
            .setSortTarget(RangeRequest.SortTarget.valueOf(op.path("sortTarget").asText("KEY")));
    JsonNode order = op.path("sortOrder");
    return order.isNumber()
        ? request.setSortOrderValue(order.asInt()).build()
        : request.setSortOrder(RangeRequest.SortOrder.valueOf(order.asText("NONE"))).build();
  }

  static PutRequest put(JsonNode op) {
    return PutRequest.newBuilder()
        .setKey(bytes(op.path("key")))
        .setValue(bytes(op.path("value")))
        .setLease(op.path("lease").asLong())
        .setPrevKv(op.path("prevKv").asBoolean())
        .setIgnoreValue(op.path("ignoreValue").asBoolean())
        .setIgnoreLease(op.path("ignoreLease").asBoolean())
        .build();
  }

  static DeleteRangeRequest delete(JsonNode op) {
    return DeleteRangeRequest.newBuilder()
        .setKey(bytes(op.path("key")))
        .setRangeEnd(bytes(op.path("end")))
        .setPrevKv(op.path("prevKv").asBoolean())
        .build();
  }

  static TxnRequest txn(JsonNode op) {
    TxnRequest.Builder request = TxnRequest.newBuilder();
    op.path("compare").forEach(compare -> request.addCompare(compare(compare)));
    op.path("success").forEach(inner -> request.addSuccess(op(inner)));
    op.path("failure").forEach(inner -> request.addFailure(op(inner)));
    return request.build();
  }

  static RequestOp op(JsonNode op) {
    RequestOp.Builder request = RequestOp.newBuilder();
    return switch (op.path("type").asText()) {
      case "put" -> request.setRequestPut(put(op)).build();
      case "range" -> request.setRequestRange(range(op)).build();
      case "delete" -> request.setRequestDeleteRange(delete(op)).build();
      case "txn" -> request.setRequestTxn(txn(op)).build();
      case "empty" -> request.build();
      default -> throw new IllegalArgumentException("unknown operation: " + op);
    };
  }

  private static Compare compare(JsonNode compare) {
    Compare.Builder request =
        Compare.newBuilder()
            .setTarget(Compare.CompareTarget.valueOf(compare.path("target").asText()))
            .setResult(Compare.CompareResult.valueOf(compare.path("result").asText()))
            .setKey(bytes(compare.path("key")))
            .setRangeEnd(bytes(compare.path("end")));
    JsonNode operand = compare.path("operand");
    if (operand.isMissingNode()) {
      return request.build();
    }
    switch (request.getTarget()) {
      case VERSION -> request.setVersion(operand.asLong());
      case CREATE -> request.setCreateRevision(operand.asLong());
      case MOD -> request.setModRevision(operand.asLong());
      case LEASE -> request.setLease(operand.asLong());
      case VALUE -> request.setValue(bytes(operand));
      default -> throw new IllegalArgumentException("unknown target: " + compare);
    }
    return request.build();
  }

  static WatchCreateRequest watch(JsonNode op) {
    WatchCreateRequest.Builder request =
        WatchCreateRequest.newBuilder()
            .setKey(bytes(op.path("key")))
            .setRangeEnd(bytes(op.path("end")))
            .setStartRevision(op.path("start").asLong())
            .setPrevKv(op.path("prevKv").asBoolean());
    op.path("filters")
        .forEach(
            filter -> request.addFilters(WatchCreateRequest.FilterType.valueOf(filter.asText())));
    return request.build();
  }
}
