package io.replistore.gateway.http;

import io.replistore.gateway.shaded.google.gson.JsonObject;
import io.replistore.gateway.shaded.grpc.Status;
import java.util.Objects;

/**
 * Errors as JSON. Includes the fields of several etcd releases, because clients expect different
 * ones.
 */
final class ErrorText {
  private ErrorText() {}

  /** As a unary response. */
  static String of(Status status) {
    JsonObject object = new JsonObject();
    object.addProperty("error", message(status));
    object.addProperty("code", status.getCode().value());
    object.addProperty("message", message(status));
    return object.toString();
  }

  /** As the last message of a stream. */
  static String ofStream(Status status) {
    int code = HttpCodes.of(status.getCode());
    JsonObject error = new JsonObject();
    error.addProperty("grpc_code", status.getCode().value());
    error.addProperty("http_code", code);
    error.addProperty("code", status.getCode().value());
    error.addProperty("message", message(status));
    JsonObject object = new JsonObject();
    object.add("error", error);
    return object.toString();
  }

  private static String message(Status status) {
    return Objects.requireNonNullElse(status.getDescription(), status.getCode().name());
  }
}
