package io.replistore.server.ctl;

import static io.replistore.api.internal.MessageText.MASK;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.admin.DeadItem;
import io.replistore.api.internal.SensitiveFields;
import io.replistore.gateway.shaded.google.gson.JsonArray;
import io.replistore.gateway.shaded.google.gson.JsonElement;
import io.replistore.gateway.shaded.google.gson.JsonObject;
import io.replistore.gateway.shaded.google.gson.JsonParseException;
import io.replistore.gateway.shaded.google.gson.JsonParser;
import io.replistore.gateway.shaded.google.gson.JsonPrimitive;
import io.replistore.gateway.shaded.grpc.Status;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Calls the console's routes on one gateway. An operation therefore runs on that member, under its
 * access rules, and the application there validates a change.
 */
final class AdminClient {
  private final Endpoint endpoint;
  private final HttpClient http;
  private final String token;

  AdminClient(Endpoint endpoint) {
    this.endpoint = endpoint;
    http = endpoint.httpClient();
    token = UserChannel.token(endpoint);
  }

  /** A part of a query; empty without a value. */
  static String parameter(String name, @Nullable Object value) {
    return value == null ? "" : "&" + name + "=" + URLEncoder.encode(value.toString(), UTF_8);
  }

  static String bytes(String name, String text) {
    return parameter(name, Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
  }

  JsonElement view(String route, String query) {
    return send(request(route, query), "").get("result");
  }

  /** Reads pages until there are no more, or it has {@code limit} items. */
  JsonArray list(String route, String query, long limit) {
    JsonArray items = new JsonArray();
    String after = "";
    do {
      JsonObject page = view(route, query + parameter("after", after)).getAsJsonObject();
      page.getAsJsonArray("items").asList().stream()
          .limit(limit - items.size())
          .forEach(items::add);
      after = page.has("next") ? page.get("next").getAsString() : "";
    } while (!after.isEmpty() && items.size() < limit);
    return items;
  }

  JsonElement operate(String route, String query, String body) {
    return post(route, query, body).get("result");
  }

  /** Runs an operation, and returns the whole response. */
  JsonObject post(String route, String query, String body) {
    return send(
        request(route, query)
            .header("Replistore-Console", "ctl")
            .POST(HttpRequest.BodyPublishers.ofString(body)),
        "; the operation may have been applied, so read the view again");
  }

  private HttpRequest.Builder request(String route, String query) {
    Arguments arguments = endpoint.arguments();
    String common =
        "?reveal="
            + arguments.isOn("reveal")
            + parameter("namespace", arguments.text("namespace", ""));
    HttpRequest.Builder request = endpoint.request("/console/" + route + common + query);
    return token.isEmpty() ? request : request.header("Authorization", token);
  }

  private JsonObject send(HttpRequest.Builder request, String ifUnknown) {
    try {
      return body(http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
    } catch (ConnectException e) {
      // As gRPC reports it, so that the next endpoint is tried.
      throw Status.UNAVAILABLE
          .withDescription("cannot connect to " + endpoint.address())
          .withCause(e)
          .asRuntimeException();
    } catch (IOException e) {
      throw new CtlException(
          "no response from "
              + endpoint.address()
              + " ("
              + e
              + "); check --cacert, --cert and --command-timeout"
              + ifUnknown);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CtlException("interrupted" + ifUnknown);
    }
  }

  private JsonObject body(HttpResponse<String> response) {
    if (response.statusCode() == 404) {
      throw new CtlException(
          endpoint.address()
              + " does not serve "
              + response.uri().getPath()
              + "; it needs the gateway's console enabled (--console)");
    }
    JsonObject body;
    try {
      body = JsonParser.parseString(response.body()).getAsJsonObject();
    } catch (JsonParseException | IllegalStateException e) {
      body = new JsonObject();
    }
    if (response.statusCode() == 200 && body.has("result")) {
      decode(body);
      return body;
    }
    throw new CtlException(
        body.get("message") instanceof JsonPrimitive message
            ? message.getAsString()
            : "unexpected response from "
                + endpoint.address()
                + ", with status "
                + response.statusCode());
  }

  /** Replaces Base64 with text, in place. */
  private static void decode(JsonElement json) {
    if (json instanceof JsonArray array) {
      array.forEach(AdminClient::decode);
    } else if (json instanceof JsonObject object) {
      for (Map.Entry<String, JsonElement> field : object.entrySet()) {
        if (isBase64(field.getKey())
            && field.getValue() instanceof JsonPrimitive value
            && !value.getAsString().equals(MASK)) {
          byte[] bytes = Base64.getDecoder().decode(value.getAsString());
          field.setValue(new JsonPrimitive(text(bytes, isCut(object))));
        }
        decode(field.getValue());
      }
    }
  }

  private static boolean isBase64(String field) {
    return field.equals("prefix") || SensitiveFields.VALUES.contains(field);
  }

  /** Whether {@code item} is a dead letter with only the start of its value. */
  static boolean isCut(JsonObject item) {
    return item.has("valueStart") && item.get("valueBytes").getAsInt() > DeadItem.VALUE_BYTES_MAX;
  }

  /** Omits the incomplete last character of a value that was cut. */
  private static String text(byte[] bytes, boolean isCut) {
    CharBuffer text = CharBuffer.allocate(bytes.length);
    return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), text, !isCut).isUnderflow()
        ? text.flip().toString()
        : "0x" + HexFormat.of().formatHex(bytes);
  }
}
