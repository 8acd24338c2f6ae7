package io.replistore.gateway.http;

import io.replistore.api.Bytes;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.QueueKind;
import io.replistore.gateway.shaded.grpc.Status;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/** The parameters of a console request. Each method throws the rejection of an invalid one. */
record ConsoleQuery(Exchange exchange) {
  /** Empty if the parameter is absent. */
  String optional(String name) {
    return exchange.parameter(name).stream().findFirst().orElse("");
  }

  String text(String name) {
    return texts(name).get(0);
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

  long number(String name) {
    return parse(name, "an integer", Long::valueOf);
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
