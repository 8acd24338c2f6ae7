package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.Bytes;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeResponse;
import io.replistore.gateway.shaded.etcd.KvPb.PutResponse;
import io.replistore.gateway.shaded.etcd.KvPb.RangeResponse;
import io.replistore.gateway.shaded.etcd.KvPb.ResponseOp;
import io.replistore.gateway.shaded.etcd.KvPb.TxnResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseTimeToLiveResponse;
import io.replistore.gateway.shaded.etcd.MvccPb;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import java.util.List;

/** Messages in the format of a transcript, which omits default values. */
final class WireResponses {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private WireResponses() {}

  static ObjectNode plain(ResponseHeader header) {
    return NODES.objectNode().put("rev", header.getRevision());
  }

  static ObjectNode lease(ResponseHeader header, long id, long ttl) {
    return plain(header).put("id", id).put("ttl", ttl);
  }

  static ObjectNode put(PutResponse response) {
    ObjectNode node = plain(response.getHeader());
    if (response.hasPrevKv()) {
      node.set("prevKv", keyValue(response.getPrevKv()));
    }
    return node;
  }

  static ObjectNode range(RangeResponse response) {
    ObjectNode node = plain(response.getHeader()).put("count", response.getCount());
    if (response.getMore()) {
      node.put("more", true);
    }
    return putIfAny(node, "kvs", keyValues(response.getKvsList()));
  }

  static ObjectNode delete(DeleteRangeResponse response) {
    ObjectNode node = plain(response.getHeader()).put("deleted", response.getDeleted());
    return putIfAny(node, "prevKvs", keyValues(response.getPrevKvsList()));
  }

  static ObjectNode txn(TxnResponse response) {
    ObjectNode node = plain(response.getHeader()).put("succeeded", response.getSucceeded());
    ArrayNode responses = NODES.arrayNode();
    response.getResponsesList().forEach(one -> responses.add(response(one)));
    return putIfAny(node, "responses", responses);
  }

  private static ObjectNode response(ResponseOp response) {
    return switch (response.getResponseCase()) {
      case RESPONSE_PUT -> put(response.getResponsePut()).put("type", "put");
      case RESPONSE_RANGE -> range(response.getResponseRange()).put("type", "range");
      case RESPONSE_DELETE_RANGE -> delete(response.getResponseDeleteRange()).put("type", "delete");
      case RESPONSE_TXN -> txn(response.getResponseTxn()).put("type", "txn");
      case RESPONSE_NOT_SET -> throw new IllegalArgumentException("an empty response");
    };
  }

  static ObjectNode timeToLive(LeaseTimeToLiveResponse response) {
    boolean found = response.getTTL() != -1;
    ObjectNode node = plain(response.getHeader()).put("id", response.getID()).put("found", found);
    if (found) {
      node.put("grantedTtl", response.getGrantedTTL());
    }
    ArrayNode keys = NODES.arrayNode();
    response.getKeysList().forEach(key -> keys.add(bytes(key)));
    return putIfAny(node, "keys", keys);
  }

  static ObjectNode event(MvccPb.Event event) {
    ObjectNode node = keyValue(event.getKv()).put("type", event.getType().name());
    if (event.hasPrevKv()) {
      node.set("prevKv", keyValue(event.getPrevKv()));
    }
    return node;
  }

  private static ObjectNode keyValue(MvccPb.KeyValue entry) {
    ObjectNode node = NODES.objectNode();
    node.set("key", bytes(entry.getKey()));
    if (!entry.getValue().isEmpty()) {
      node.set("value", bytes(entry.getValue()));
    }
    putIfNotZero(node, "create", entry.getCreateRevision());
    putIfNotZero(node, "mod", entry.getModRevision());
    putIfNotZero(node, "version", entry.getVersion());
    putIfNotZero(node, "lease", entry.getLease());
    return node;
  }

  private static ArrayNode keyValues(List<MvccPb.KeyValue> entries) {
    ArrayNode array = NODES.arrayNode();
    entries.forEach(entry -> array.add(keyValue(entry)));
    return array;
  }

  private static JsonNode bytes(ByteString bytes) {
    return ResponseWriter.bytes(Bytes.of(bytes.toByteArray()));
  }

  private static void putIfNotZero(ObjectNode node, String field, long value) {
    if (value != 0) {
      node.put(field, value);
    }
  }

  private static ObjectNode putIfAny(ObjectNode node, String field, ArrayNode array) {
    if (!array.isEmpty()) {
      node.set(field, array);
    }
    return node;
  }
}
