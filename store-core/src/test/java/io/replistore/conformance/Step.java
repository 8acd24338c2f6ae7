package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * One request of a transcript, with etcd's response.
 *
 * @param line the 1-based line number in the file
 * @param json the whole line
 */
record Step(int line, ObjectNode json) {
  JsonNode op() {
    return json.path("op");
  }

  /** The request type: {@code put}, {@code range} and so on. */
  String type() {
    return op().path("type").asText();
  }

  /** Whether etcd rejected the request. */
  boolean isRejected() {
    return json.has("err");
  }

  /** The response; missing if etcd rejected the request. */
  JsonNode result() {
    return json.path("res");
  }

  /** The error text; empty if the request succeeded. */
  String message() {
    return json.path("err").path("message").asText();
  }

  /** Whether the response depends on the etcd quirk with this number in the list of marks. */
  boolean hangsOn(String quirk) {
    for (JsonNode mark : json.path("quirks")) {
      if (mark.asText().equals(quirk)) {
        return true;
      }
    }
    return false;
  }
}
