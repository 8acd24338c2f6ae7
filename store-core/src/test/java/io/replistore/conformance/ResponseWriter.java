package io.replistore.conformance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Result;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseList;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.watch.Event;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/** Converts API responses to the transcript format, omitting default values. */
final class ResponseWriter {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private ResponseWriter() {}

  /** A response that contains only the revision. */
  static ObjectNode plain(Result result) {
    return NODES.objectNode().put("rev", result.revision().value());
  }

  static ObjectNode put(PutResult result) {
    ObjectNode node = plain(result);
    if (result.previous() != null) {
      node.set("prevKv", keyValue(result.previous()));
    }
    return node;
  }

  static ObjectNode range(RangeResult result) {
    ObjectNode node = plain(result).put("count", result.count());
    putIfTrue(node, "more", result.more());
    return putIfAny(node, "kvs", keyValues(result.keyValues()));
  }

  static ObjectNode delete(DeleteResult result) {
    ObjectNode node = plain(result).put("deleted", result.deleted());
    return putIfAny(node, "prevKvs", keyValues(result.previous()));
  }

  static ObjectNode txn(TxnResult result) {
    ObjectNode node = plain(result).put("succeeded", result.succeeded());
    ArrayNode responses = NODES.arrayNode();
    result.results().forEach(response -> responses.add(response(response)));
    return putIfAny(node, "responses", responses);
  }

  private static ObjectNode response(OpResult result) {
    if (result instanceof PutResult put) {
      return put(put).put("type", "put");
    } else if (result instanceof RangeResult range) {
      return range(range).put("type", "range");
    } else if (result instanceof DeleteResult delete) {
      return delete(delete).put("type", "delete");
    } else if (result instanceof TxnResult txn) {
      return txn(txn).put("type", "txn");
    }
    throw new IllegalArgumentException("unknown result: " + result);
  }

  static ObjectNode lease(Lease lease) {
    return put(plain(lease).put("id", lease.id().value()), "ttl", lease.ttl());
  }

  static ObjectNode leaseStatus(LeaseStatus status, boolean withKeys) {
    ObjectNode node = plain(status).put("id", status.id().value()).put("found", true);
    put(node, "grantedTtl", status.granted());
    ArrayNode keys = NODES.arrayNode();
    if (withKeys) {
      status.keys().forEach(key -> keys.add(bytes(key)));
    }
    return putIfAny(node, "keys", keys);
  }

  static ObjectNode leaseList(LeaseList list) {
    ObjectNode node = plain(list);
    ArrayNode leases = node.putArray("leases");
    list.leases().forEach(lease -> leases.add(lease.value()));
    return node;
  }

  static ObjectNode event(Event event) {
    ObjectNode node = keyValue(event.keyValue()).put("type", event.type().name());
    if (event.previousKeyValue() != null) {
      node.set("prevKv", keyValue(event.previousKeyValue()));
    }
    return node;
  }

  static ObjectNode keyValue(KeyValue kv) {
    ObjectNode node = NODES.objectNode();
    node.set("key", bytes(kv.key()));
    if (!kv.value().isEmpty()) {
      node.set("value", bytes(kv.value()));
    }
    putIfNotZero(node, "create", kv.createRevision().value());
    putIfNotZero(node, "mod", kv.modRevision().value());
    putIfNotZero(node, "version", kv.version());
    putIfNotZero(node, "lease", kv.lease().value());
    return node;
  }

  private static ArrayNode keyValues(List<KeyValue> entries) {
    ArrayNode array = NODES.arrayNode();
    entries.forEach(entry -> array.add(keyValue(entry)));
    return array;
  }

  /** Printable ASCII is written as text, everything else in hexadecimal. */
  static JsonNode bytes(Bytes bytes) {
    byte[] array = bytes.toByteArray();
    for (byte b : array) {
      if (b < 0x20 || b == 0x7f) {
        return NODES.objectNode().put("hex", HexFormat.of().formatHex(array));
      }
    }
    return NODES.textNode(new String(array, ISO_8859_1));
  }

  /** In seconds. A fractional duration is written so that it matches no recorded value. */
  private static ObjectNode put(ObjectNode node, String field, Duration ttl) {
    return ttl.toMillisPart() == 0
        ? node.put(field, ttl.toSeconds())
        : node.put(field, ttl.toString());
  }

  private static void putIfTrue(ObjectNode node, String field, boolean value) {
    if (value) {
      node.put(field, true);
    }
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
