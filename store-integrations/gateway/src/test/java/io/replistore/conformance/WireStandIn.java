package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import io.replistore.api.Bytes;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RequestOp;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.translate.Wire;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Applies in one revision what etcd changed with a transaction that a store rejects, because it
 * could put and delete the same key. This keeps the following steps comparable.
 */
final class WireStandIn {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  private final List<RequestOp> ops = new ArrayList<>();
  private final Set<ByteString> keysChangedTwice = new HashSet<>();

  WireStandIn(Step step) {
    addTaken(step.op(), step.result());
  }

  /** The changes of the branches that etcd took; of two to the same key, the last. */
  TxnRequest request() {
    return TxnRequest.newBuilder().addAllSuccess(ops).build();
  }

  /** The keys that etcd both put and deleted. */
  Set<ByteString> keysChangedTwice() {
    return keysChangedTwice;
  }

  private void addTaken(JsonNode txn, JsonNode response) {
    JsonNode branch = txn.path(response.path("succeeded").asBoolean() ? "success" : "failure");
    for (int i = 0; i < branch.size(); i++) {
      JsonNode op = branch.get(i);
      switch (op.path("type").asText()) {
        case "txn" -> addTaken(op, response.path("responses").get(i));
        case "put" -> addPut(WireRequests.op(op));
        case "delete" -> addDelete(WireRequests.op(op));
        default -> {}
      }
    }
  }

  private void addDelete(RequestOp delete) {
    for (RequestOp earlier : List.copyOf(ops)) {
      if (earlier.hasRequestPut() && deletes(delete, earlier.getRequestPut().getKey())) {
        keysChangedTwice.add(earlier.getRequestPut().getKey());
        ops.remove(earlier);
      }
    }
    ops.add(delete);
  }

  private void addPut(RequestOp put) {
    ByteString key = put.getRequestPut().getKey();
    List<RequestOp> before = List.copyOf(ops);
    ops.clear();
    for (RequestOp earlier : before) {
      if (deletes(earlier, key)) {
        keysChangedTwice.add(key);
        addAround(earlier.getRequestDeleteRange(), key);
      } else {
        ops.add(earlier);
      }
    }
    ops.add(put);
  }

  private void addAround(DeleteRangeRequest range, ByteString key) {
    if (!range.getKey().equals(key)) {
      ops.add(delete(range.toBuilder().setRangeEnd(key)));
    }
    if (!range.getRangeEnd().isEmpty()) {
      ops.add(delete(range.toBuilder().setKey(key.concat(ZERO))));
    }
  }

  private static RequestOp delete(DeleteRangeRequest.Builder range) {
    return RequestOp.newBuilder().setRequestDeleteRange(range).build();
  }

  private static boolean deletes(RequestOp op, ByteString key) {
    DeleteRangeRequest range = op.getRequestDeleteRange();
    return op.hasRequestDeleteRange()
        && Wire.range(range.getKey(), range.getRangeEnd()).contains(Bytes.of(key.toByteArray()));
  }
}
