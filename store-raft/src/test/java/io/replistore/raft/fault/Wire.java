package io.replistore.raft.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests, responses and events as JSON. Each character of a key or value stands for one byte. */
final class Wire {
  static final String OPEN_END = "\0";

  private final ObjectMapper json;

  Wire(ObjectMapper json) {
    this.json = json;
  }

  static Bytes bytes(JsonNode text) {
    return Bytes.of(text.asText().getBytes(StandardCharsets.ISO_8859_1));
  }

  private static Bytes value(JsonNode text) {
    return LongValues.stored(bytes(text));
  }

  static String text(Bytes bytes) {
    return new String(bytes.toByteArray(), StandardCharsets.ISO_8859_1);
  }

  static KeyRange range(JsonNode request) {
    String end = request.path("end").asText("");
    String key = request.get("key").asText();
    if (end.isEmpty()) {
      return KeyRange.single(bytes(request.get("key")));
    }
    if (end.equals(OPEN_END)) {
      return key.equals(OPEN_END) ? KeyRange.all() : KeyRange.atLeast(bytes(request.get("key")));
    }
    return key.compareTo(end) < 0
        ? KeyRange.closedOpen(bytes(request.get("key")), bytes(request.get("end")))
        : KeyRange.none();
  }

  ObjectNode head(Header header) {
    return head(header.revision(), header.term());
  }

  ObjectNode head(Revision revision, Term term) {
    return json.createObjectNode().put("rev", revision.value()).put("term", term.value());
  }

  ObjectNode put(ReplicatedStore store, JsonNode request, Duration timeout) {
    PutResult result =
        store
            .kv()
            .put(
                bytes(request.get("key")),
                value(request.get("value")),
                o -> options(o, request).timeout(timeout));
    return put(head(result.header()), result);
  }

  private static PutOptions options(PutOptions options, JsonNode request) {
    PutOptions leased = options.lease(LeaseId.of(request.path("lease").asLong()));
    return request.path("prev").asBoolean() ? leased.withPrevious() : leased;
  }

  private ObjectNode put(ObjectNode response, PutResult result) {
    response.set("prev", keyValue(result.previous()));
    return response;
  }

  ObjectNode range(ReplicatedStore store, JsonNode request, Duration timeout) {
    RangeResult result =
        store.kv().range(range(request), o -> options(o, request).timeout(timeout));
    return range(head(result.header()), result);
  }

  private static RangeOptions options(RangeOptions options, JsonNode request) {
    RangeOptions o = options;
    if (request.path("rev").asLong() > 0) {
      o = o.atRevision(Revision.of(request.get("rev").asLong()));
    }
    if (request.path("limit").asLong() > 0) {
      o = o.limit(request.get("limit").asLong());
    }
    if (request.path("serializable").asBoolean()) {
      o = o.serializable();
    }
    if (request.has("sort")) {
      Sort.Target target = Sort.Target.valueOf(request.get("sort").asText());
      o = o.sort(new Sort(target, request.path("descending").asBoolean()));
    }
    if (request.has("min_mod")) {
      o = o.minModRevision(Revision.of(request.get("min_mod").asLong()));
    }
    if (request.has("max_create")) {
      o = o.maxCreateRevision(Revision.of(request.get("max_create").asLong()));
    }
    if (request.path("keys_only").asBoolean()) {
      o = o.keysOnly();
    }
    return request.path("count_only").asBoolean() ? o.countOnly() : o;
  }

  private ObjectNode range(ObjectNode response, RangeResult result) {
    ArrayNode entries = response.putArray("kvs");
    result.keyValues().forEach(entry -> entries.add(keyValue(entry)));
    return response.put("count", result.count()).put("more", result.more());
  }

  ObjectNode delete(ReplicatedStore store, JsonNode request, Duration timeout) {
    DeleteResult result =
        store.kv().delete(range(request), o -> options(o, request).timeout(timeout));
    return delete(head(result.header()), result);
  }

  private static DeleteOptions options(DeleteOptions options, JsonNode request) {
    return request.path("prev").asBoolean() ? options.withPrevious() : options;
  }

  private ObjectNode delete(ObjectNode response, DeleteResult result) {
    ArrayNode previous = response.put("deleted", result.deleted()).putArray("prevs");
    result.previous().forEach(entry -> previous.add(keyValue(entry)));
    return response;
  }

  ObjectNode txn(ReplicatedStore store, JsonNode request, Duration timeout) {
    TxnRequest txn = txn(request);
    TxnResult result =
        store
            .txn()
            .when(txn.compares().toArray(Compare[]::new))
            .then(txn.success().toArray(Op[]::new))
            .orElse(txn.failure().toArray(Op[]::new))
            .commit(o -> o.timeout(timeout));
    return txn(head(result.header()), result);
  }

  private static TxnRequest txn(JsonNode request) {
    List<Compare> compares = new ArrayList<>();
    request.path("cmp").forEach(compare -> compares.add(compare(compare)));
    return new TxnRequest(compares, ops(request.path("then")), ops(request.path("else")));
  }

  private static List<Op> ops(JsonNode nodes) {
    List<Op> ops = new ArrayList<>();
    nodes.forEach(node -> ops.add(op(node)));
    return ops;
  }

  private static Op op(JsonNode node) {
    return switch (node.get("op").asText()) {
      case "put" ->
          new Op.Put(
              bytes(node.get("key")), value(node.get("value")), options(PutOptions.DEFAULT, node));
      case "range" -> new Op.Range(range(node), options(RangeOptions.DEFAULT, node));
      case "delete" -> new Op.Delete(range(node), options(DeleteOptions.DEFAULT, node));
      case "txn" -> new Op.Nested(txn(node));
      default -> throw new IllegalArgumentException("operation " + node);
    };
  }

  private static Compare compare(JsonNode node) {
    Compare.Operator operator =
        switch (node.get("result").asText()) {
          case "=" -> Compare.Operator.EQUAL;
          case "!=" -> Compare.Operator.NOT_EQUAL;
          case "<" -> Compare.Operator.LESS;
          default -> Compare.Operator.GREATER;
        };
    if (node.get("target").asText().equals("value")) {
      return new Compare.OfValue(range(node), operator, value(node.get("v")));
    }
    Compare.Target target =
        switch (node.get("target").asText()) {
          case "version" -> Compare.Target.VERSION;
          case "create" -> Compare.Target.CREATE_REVISION;
          case "mod" -> Compare.Target.MOD_REVISION;
          default -> Compare.Target.LEASE;
        };
    return new Compare.OfNumber(range(node), target, operator, node.get("v").asLong());
  }

  private ObjectNode txn(ObjectNode response, TxnResult result) {
    ArrayNode responses = response.put("succeeded", result.succeeded()).putArray("responses");
    result.results().forEach(each -> responses.add(response(each)));
    return response;
  }

  private ObjectNode response(OpResult result) {
    ObjectNode node = json.createObjectNode();
    if (result instanceof PutResult put) {
      return put(node, put);
    }
    if (result instanceof RangeResult range) {
      return range(node, range);
    }
    if (result instanceof DeleteResult delete) {
      return delete(node, delete);
    }
    return txn(node, (TxnResult) result);
  }

  @Nullable ObjectNode keyValue(@Nullable KeyValue entry) {
    return entry == null
        ? null
        : json.createObjectNode()
            .put("k", ClientRecipes.shown(text(entry.key())))
            .put("v", text(LongValues.written(entry.value())))
            .put("c", entry.createRevision().value())
            .put("m", entry.modRevision().value())
            .put("ver", entry.version())
            .put("l", entry.lease().value());
  }

  static WatchOptions options(WatchOptions options, JsonNode request) {
    WatchOptions o = request.path("prev").asBoolean() ? options.withPrevious() : options;
    for (JsonNode filter : request.path("filters")) {
      o = filter.asText().equals("noput") ? o.withoutPuts() : o.withoutDeletes();
    }
    return o;
  }

  ObjectNode signal(String id, WatchSignal signal) {
    ObjectNode line = json.createObjectNode().put("watch", id);
    if (signal instanceof WatchSignal.Events events) {
      ArrayNode nodes = line.put("rev", events.revision().value()).putArray("events");
      events.events().forEach(event -> nodes.add(event(event)));
    } else if (signal instanceof WatchSignal.Progress progress) {
      line.put("progress", progress.revision().value());
    } else if (signal instanceof WatchSignal.Compacted compacted) {
      line.put("canceled", true).put("compact", compacted.compactRevision().value());
    } else {
      line.put("canceled", true).put("compact", 0).put("reason", signal.toString());
    }
    return line;
  }

  private ObjectNode event(Event event) {
    ObjectNode node = json.createObjectNode().put("t", event.type() == Event.Type.PUT ? "p" : "d");
    node.set("kv", keyValue(event.keyValue()));
    node.set("prev", keyValue(event.previousKeyValue()));
    return node.put("was", event.previous().name());
  }

  /** A failure; {@code unknown} if the request may have been executed anyway. */
  ObjectNode error(RuntimeException error, boolean unknown) {
    return json.createObjectNode()
        .put("error", unknown ? "unknown" : "definite")
        .put("type", type(error))
        .put("msg", error.toString());
  }

  private static String type(RuntimeException error) {
    if (error instanceof CompactedException) {
      return "compacted";
    }
    if (error instanceof FutureRevisionException) {
      return "future";
    }
    if (error instanceof MemberNotFoundException || error instanceof MemberRemovedException) {
      return "member_not_found";
    }
    return error instanceof LeaseNotFoundException
        ? "lease_not_found"
        : error.getClass().getSimpleName();
  }
}
