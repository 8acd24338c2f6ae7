package io.replistore.gateway.http;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.error.StoreException;
import io.replistore.gateway.shaded.google.gson.stream.JsonReader;
import io.replistore.gateway.shaded.google.gson.stream.JsonToken;
import io.replistore.gateway.shaded.grpc.Status;
import java.io.IOException;
import java.io.StringReader;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/** The parameters of a console request. Each method throws the rejection of an invalid one. */
record ConsoleQuery(Exchange exchange, Bytes body) {
  ConsoleQuery(Exchange exchange) {
    this(exchange, Bytes.empty());
  }

  /** Empty if the parameter is absent. */
  String optional(String name) {
    return exchange.parameter(name).stream().findFirst().orElse("");
  }

  boolean has(String name) {
    return !exchange.parameter(name).isEmpty();
  }

  String text(String name) {
    return texts(name).getFirst();
  }

  List<String> texts(String name) {
    if (optional(name).isEmpty()) {
      throw invalid(name, "given");
    }
    return exchange.parameter(name);
  }

  /** Empty if the parameter is absent. */
  Bytes bytes(String name) {
    return parse(name, "Base64", text -> Bytes.of(Base64.getDecoder().decode(text)));
  }

  /** Sent as text, as a problem has it. Empty if the parameter is absent. */
  Bytes namespace() {
    return Bytes.utf8(optional("namespace"));
  }

  long number(String name) {
    return parse(name, "an integer", Long::valueOf);
  }

  Revision revision(String name) {
    return Revision.of(number(name));
  }

  /**
   * Applies the body, and returns its names. A parser's message could quote a value, so the
   * rejection omits it.
   */
  List<String> edit(ConfigEdit edit) {
    List<String> names = new ArrayList<>();
    try (JsonReader json = new JsonReader(new StringReader(Codec.utf8().decode(body)))) {
      json.beginObject();
      while (json.hasNext()) {
        String name = json.nextName();
        names.add(name);
        if (json.peek() == JsonToken.NULL) {
          json.nextNull();
          edit.delete(name);
        } else {
          edit.put(name, json.nextString());
        }
      }
      json.endObject();
      JsonToken _ = json.peek(); // Throws if more text follows.
      return names;
    } catch (IOException | IllegalStateException | StoreException | IllegalArgumentException e) {
      throw invalid(
          "body",
          "a JSON object in UTF-8 that maps non-empty names to strings, or to null for a delete; nothing was changed");
    }
  }

  Instant time(String name) {
    return parse(name, "a time such as 2026-01-31T03:00:00Z", Instant::parse);
  }

  LockKind lockKind() {
    return parse("kind", "one of " + List.of(LockKind.values()), LockKind::valueOf);
  }

  QueueKind queueKind() {
    return parse("kind", "one of " + List.of(QueueKind.values()), QueueKind::valueOf);
  }

  PageOptions page(PageOptions defaults) {
    return defaults.prefix(optional("filter")).after(optional("after"));
  }

  boolean revealsValues() {
    return optional("reveal").equals("true");
  }

  private <T> T parse(String name, String expected, Function<String, T> parser) {
    try {
      return parser.apply(optional(name));
    } catch (IllegalArgumentException | DateTimeException e) {
      throw invalid(name, expected);
    }
  }

  private static RuntimeException invalid(String name, String expected) {
    return Status.INVALID_ARGUMENT
        .withDescription("\"" + name + "\" must be " + expected)
        .asRuntimeException();
  }
}
