package io.replistore.conformance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchOptions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts transcript requests to API requests. Like the API, throws {@link
 * io.replistore.api.error.EmptyKeyException} for a request without a key.
 */
final class RequestReader {
  private static final Bytes ZERO_BYTE = Bytes.of((byte) 0);

  private RequestReader() {}

  static Bytes bytes(JsonNode node) {
    if (node.isMissingNode()) {
      return Bytes.empty();
    }
    return node.isTextual()
        ? Bytes.of(node.asText().getBytes(ISO_8859_1))
        : Bytes.of(HexFormat.of().parseHex(node.path("hex").asText()));
  }

  static KeyRange range(JsonNode op) {
    return range(bytes(op.path("key")), op.path("end"));
  }

  /** A watch without a key starts at the lowest key. */
  static KeyRange watchRange(JsonNode op) {
    Bytes key = bytes(op.path("key"));
    return range(key.isEmpty() ? ZERO_BYTE : key, op.path("end"));
  }

  private static KeyRange range(Bytes key, JsonNode endNode) {
    Bytes end = bytes(endNode);
    if (end.isEmpty()) {
      return KeyRange.single(key);
    }
    if (end.equals(ZERO_BYTE)) {
      return KeyRange.atLeast(key);
    }
    return key.compareTo(end) < 0 ? KeyRange.closedOpen(key, end) : KeyRange.none();
  }

  static @Nullable Bytes value(JsonNode op) {
    return op.path("ignoreValue").asBoolean() ? null : bytes(op.path("value"));
  }

  static PutOptions putOptions(JsonNode op) {
    PutOptions options =
        op.path("ignoreLease").asBoolean()
            ? PutOptions.DEFAULT.keepLease()
            : PutOptions.DEFAULT.lease(LeaseId.of(op.path("lease").asLong()));
    return op.path("prevKv").asBoolean() ? options.withPrevious() : options;
  }

  static DeleteOptions deleteOptions(JsonNode op) {
    return op.path("prevKv").asBoolean()
        ? DeleteOptions.DEFAULT.withPrevious()
        : DeleteOptions.DEFAULT;
  }

  static RangeOptions rangeOptions(JsonNode op) {
    RangeOptions options = filtered(op, RangeOptions.DEFAULT).sort(sort(op));
    // Zero or less means the latest revision, or no limit.
    if (op.path("rev").asLong() > 0) {
      options = options.atRevision(revision(op, "rev"));
    }
    if (op.path("limit").asLong() > 0) {
      options = options.limit(op.path("limit").asLong());
    }
    if (op.path("serializable").asBoolean()) {
      options = options.serializable();
    }
    if (op.path("countOnly").asBoolean()) {
      return options.countOnly();
    }
    return op.path("keysOnly").asBoolean() ? options.keysOnly() : options;
  }

  private static RangeOptions filtered(JsonNode op, RangeOptions options) {
    RangeOptions filtered = options;
    if (op.has("minMod")) {
      filtered = filtered.minModRevision(revision(op, "minMod"));
    }
    if (op.has("maxMod")) {
      filtered = filtered.maxModRevision(revision(op, "maxMod"));
    }
    if (op.has("minCreate")) {
      filtered = filtered.minCreateRevision(revision(op, "minCreate"));
    }
    if (op.has("maxCreate")) {
      filtered = filtered.maxCreateRevision(revision(op, "maxCreate"));
    }
    return filtered;
  }

  private static Revision revision(JsonNode op, String field) {
    return Revision.of(op.path(field).asLong());
  }

  private static Sort sort(JsonNode op) {
    Sort.Target target =
        switch (op.path("sortTarget").asText("KEY")) {
          case "KEY" -> Sort.Target.KEY;
          case "VERSION" -> Sort.Target.VERSION;
          case "CREATE" -> Sort.Target.CREATE_REVISION;
          case "MOD" -> Sort.Target.MOD_REVISION;
          case "VALUE" -> Sort.Target.VALUE;
          default -> throw new IllegalArgumentException("unknown sort target: " + op);
        };
    // Without a sort order, etcd sorts ascending, which is already the case for keys.
    return new Sort(target, op.path("sortOrder").asText().equals("DESCEND"));
  }

  static TxnRequest txn(JsonNode op) {
    List<Compare> compares = new ArrayList<>();
    op.path("compare").forEach(compare -> compares.add(compare(compare)));
    return new TxnRequest(compares, ops(op.path("success")), ops(op.path("failure")));
  }

  private static List<Op> ops(JsonNode branch) {
    List<Op> ops = new ArrayList<>();
    branch.forEach(op -> ops.add(op(op)));
    return ops;
  }

  static Op op(JsonNode op) {
    return switch (op.path("type").asText()) {
      case "put" -> new Op.Put(bytes(op.path("key")), value(op), putOptions(op));
      case "range" -> new Op.Range(range(op), rangeOptions(op));
      case "delete" -> new Op.Delete(range(op), deleteOptions(op));
      case "txn" -> new Op.Nested(txn(op));
      default -> throw new IllegalArgumentException("not an operation of a transaction: " + op);
    };
  }

  private static Compare compare(JsonNode compare) {
    KeyRange range = range(compare);
    Compare.Operator operator = Compare.Operator.valueOf(compare.path("result").asText());
    JsonNode operand = compare.path("operand");
    Compare.Target target =
        switch (compare.path("target").asText()) {
          case "VALUE" -> null;
          case "VERSION" -> Compare.Target.VERSION;
          case "CREATE" -> Compare.Target.CREATE_REVISION;
          case "MOD" -> Compare.Target.MOD_REVISION;
          case "LEASE" -> Compare.Target.LEASE;
          default -> throw new IllegalArgumentException("unknown compare target: " + compare);
        };
    return target == null
        ? new Compare.OfValue(range, operator, bytes(operand))
        : new Compare.OfNumber(range, target, operator, operand.asLong());
  }

  static WatchOptions watchOptions(JsonNode op) {
    WatchOptions options = WatchOptions.DEFAULT;
    if (op.path("start").asLong() > 0) {
      options = options.from(revision(op, "start"));
    }
    for (JsonNode filter : op.path("filters")) {
      options = filter.asText().equals("NOPUT") ? options.withoutPuts() : options.withoutDeletes();
    }
    return op.path("prevKv").asBoolean() ? options.withPrevious() : options;
  }
}
