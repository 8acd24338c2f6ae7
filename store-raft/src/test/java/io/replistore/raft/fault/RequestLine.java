package io.replistore.raft.fault;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeOptions.Projection;
import io.replistore.api.kv.ReadConsistency;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.watch.WatchOptions;
import io.replistore.history.Request;
import java.util.List;

/** Encodes requests for {@link FaultDriver}. */
final class RequestLine {
  private final ObjectMapper json;

  RequestLine(ObjectMapper json) {
    this.json = json;
  }

  ObjectNode of(Request request) {
    if (request instanceof Request.Kv kv) {
      return op(kv.op());
    }
    if (request instanceof Request.Stream stream) {
      return op(stream.range()).put("serializable", true);
    }
    if (request instanceof Request.Compact compact) {
      return named("compact")
          .put("rev", compact.revision().value())
          .put("physical", compact.physically());
    }
    if (request instanceof Request.Grant grant) {
      return named("grant").put("ttl", grant.ttl().toMillis());
    }
    if (request instanceof Request.KeepAlive keepAlive) {
      return named("keepalive").put("lease", keepAlive.lease().value());
    }
    if (request instanceof Request.TimeToLive timeToLive) {
      return named("ttl").put("lease", timeToLive.lease().value());
    }
    return named("revoke").put("lease", ((Request.Revoke) request).lease().value());
  }

  ObjectNode named(String op) {
    return json.createObjectNode().put("op", op);
  }

  /** Without a start revision, the watch starts at the current one. */
  ObjectNode watch(String id, KeyRange range, WatchOptions options) {
    ObjectNode line = range(named("watch").put("wid", id), range);
    // Zero means the current revision in the line protocol, but the whole history in the store.
    options.start().ifPresent(start -> line.put("start", Math.max(1, start.value())));
    ArrayNode filters = line.put("prev", options.previous()).putArray("filters");
    if (!options.puts()) {
      filters.add("noput");
    }
    if (!options.deletes()) {
      filters.add("nodelete");
    }
    return line;
  }

  private static ObjectNode range(ObjectNode line, KeyRange range) {
    line.put("key", Wire.text(range.start()));
    if (!range.isSingle()) {
      Bytes end = range.endExclusive();
      line.put("end", end == null ? Wire.OPEN_END : Wire.text(end));
    }
    return line;
  }

  private ObjectNode op(Op op) {
    if (op instanceof Op.Put put) {
      return named("put")
          .put("key", Wire.text(put.key()))
          .put("value", Wire.text(put.value()))
          .put("lease", put.options().lease().value())
          .put("prev", put.options().previous());
    }
    if (op instanceof Op.Range range) {
      return options(range(named("range"), range.range()), range.options());
    }
    if (op instanceof Op.Delete delete) {
      DeleteOptions options = delete.options();
      return range(named("delete"), delete.range()).put("prev", options.previous());
    }
    return txn(((Op.Nested) op).request());
  }

  private static ObjectNode options(ObjectNode line, RangeOptions options) {
    options.read().atRevision().ifPresent(revision -> line.put("rev", revision.value()));
    if (options.limit() != RangeOptions.UNLIMITED) {
      line.put("limit", options.limit());
    }
    if (!options.sort().equals(Sort.BY_KEY)) {
      line.put("sort", options.sort().target().name());
      line.put("descending", options.sort().descending());
    }
    options.filter().minMod().ifPresent(revision -> line.put("min_mod", revision.value()));
    options.filter().maxCreate().ifPresent(revision -> line.put("max_create", revision.value()));
    return line.put("serializable", options.read().consistency() == ReadConsistency.SERIALIZABLE)
        .put("keys_only", options.projection() == Projection.KEYS_ONLY)
        .put("count_only", options.projection() == Projection.COUNT_ONLY);
  }

  private ObjectNode txn(TxnRequest txn) {
    ObjectNode line = named("txn");
    ArrayNode compares = line.putArray("cmp");
    txn.compares().forEach(compare -> compares.add(compare(compare)));
    line.set("then", ops(txn.success()));
    line.set("else", ops(txn.failure()));
    return line;
  }

  private ArrayNode ops(List<Op> ops) {
    ArrayNode lines = json.createArrayNode();
    ops.forEach(op -> lines.add(op(op)));
    return lines;
  }

  private ObjectNode compare(Compare compare) {
    ObjectNode line = range(json.createObjectNode(), compare.range());
    line.put(
        "result",
        switch (compare.operator()) {
          case EQUAL -> "=";
          case NOT_EQUAL -> "!=";
          case LESS -> "<";
          case GREATER -> ">";
        });
    if (compare instanceof Compare.OfValue ofValue) {
      return line.put("target", "value").put("v", Wire.text(ofValue.operand()));
    }
    Compare.OfNumber ofNumber = (Compare.OfNumber) compare;
    line.put(
        "target",
        switch (ofNumber.target()) {
          case VERSION -> "version";
          case CREATE_REVISION -> "create";
          case MOD_REVISION -> "mod";
          case LEASE -> "lease";
        });
    return line.put("v", ofNumber.operand());
  }
}
