package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * One request of a transcript and how etcd answered it.
 *
 * @param line where it stands in the file, from 1
 * @param json all of it
 */
record Step(int line, ObjectNode json) {
  /** The request. */
  JsonNode op() {
    return json.path("op");
  }

  /** What is asked for: {@code put}, {@code range} and so on. */
  String type() {
    return op().path("type").asText();
  }

  /** Whether etcd refused the request. */
  boolean isRejected() {
    return json.has("err");
  }

  /** The answer; missing if etcd refused. */
  JsonNode result() {
    return json.path("res");
  }

  /** The text of the refusal; empty if etcd answered. */
  String message() {
    return json.path("err").path("message").asText();
  }

  /** Whether the answer hangs on this accident of etcd, by its number in the list of marks. */
  boolean hangsOn(String quirk) {
    for (JsonNode mark : json.path("quirks")) {
      if (mark.asText().equals(quirk)) {
        return true;
      }
    }
    return false;
  }
}
