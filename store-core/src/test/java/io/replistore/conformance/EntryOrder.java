package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.replistore.api.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The sort order of a recorded range request. Unlike etcd, breaks ties by key. */
final class EntryOrder {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final String target;
  private final boolean descending;
  private final boolean orderMissing;
  private final boolean keysOnly;

  EntryOrder(JsonNode range) {
    this.target = range.path("sortTarget").asText("KEY");
    this.descending = range.path("sortOrder").asText().equals("DESCEND");
    this.orderMissing = range.has("sortTarget") && !range.has("sortOrder");
    this.keysOnly = range.path("keysOnly").asBoolean();
  }

  /** Whether the request has a sort target but no sort order. */
  boolean isOrderMissing() {
    return orderMissing;
  }

  /** Whether the response omits the sort field. */
  boolean isBlanked() {
    return keysOnly && target.equals("VALUE");
  }

  /** The entries in the requested order, or in key order if the sort field is omitted. */
  ArrayNode sorted(JsonNode entries) {
    Comparator<JsonNode> byTarget =
        switch (target) {
          case "KEY" -> comparingBytes("key");
          case "VALUE" -> comparingBytes("value");
          default -> Comparator.comparingLong(entry -> entry.path(field()).asLong());
        };
    List<JsonNode> list = new ArrayList<>();
    entries.forEach(list::add);
    list.sort((descending ? byTarget.reversed() : byTarget).thenComparing(comparingBytes("key")));
    return NODES.arrayNode().addAll(list);
  }

  /** Whether the entries are in the requested order, apart from ties. */
  boolean isInOrder(JsonNode entries) {
    return sortKeys(entries).equals(sortKeys(sorted(entries)));
  }

  /** The sort field of each entry, which is empty if the response omits it. */
  ArrayNode sortKeys(JsonNode entries) {
    ArrayNode keys = NODES.arrayNode();
    entries.forEach(entry -> keys.add(NODES.textNode(entry.path(field()).toString())));
    return keys;
  }

  private String field() {
    return switch (target) {
      case "KEY" -> "key";
      case "VERSION" -> "version";
      case "CREATE" -> "create";
      case "MOD" -> "mod";
      case "VALUE" -> "value";
      default -> throw new IllegalArgumentException("unknown sort target: " + target);
    };
  }

  private static Comparator<JsonNode> comparingBytes(String field) {
    return Comparator.<JsonNode, Bytes>comparing(entry -> RequestReader.bytes(entry.path(field)));
  }
}
