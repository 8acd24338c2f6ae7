package io.replistore.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.gateway.shaded.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The console's static files. A browser may only load them and contact this gateway. */
final class ConsoleFiles {
  private static final String PAGE = "index.html";
  private static final List<String> NAMES =
      List.of(
          PAGE,
          "console.css",
          "icon.svg",
          "main.js",
          "api.js",
          "text.js",
          "login.js",
          "overview.js",
          "charts.js",
          "keys.js",
          "tree.js",
          "entry.js",
          "value.js",
          "diff.min.js", // The build unpacks it from jsdiff's WebJar.
          "watch.js",
          "leases.js",
          "page.js",
          "widgets.js",
          "operations.js",
          "application.js",
          "locks.js",
          "jobs.js",
          "partitions.js",
          "queues.js",
          "configurations.js",
          "editor.js",
          "usage.js");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  /**
   * Stored data is rendered as text. Should that ever fail, this policy still blocks its execution.
   */
  private static final String POLICY =
      "default-src 'none'; script-src 'self' 'sha256-HASH'; style-src 'self'; img-src 'self';"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  private final Map<String, String> texts =
      NAMES.stream().collect(Collectors.toMap(Function.identity(), ConsoleFiles::read));
  private final String policy = POLICY.replace("HASH", hashOfInlineScript(read(PAGE)));

  private static String hashOfInlineScript(String page) {
    int start = page.indexOf("<script>") + "<script>".length();
    // A browser hashes the script after it has normalized the line breaks.
    String script = page.substring(start, page.indexOf("</script>", start)).replace("\r\n", "\n");
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(script.getBytes(UTF_8));
      return Base64.getEncoder().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
  }

  private static String read(String name) {
    try (InputStream file = ConsoleFiles.class.getResourceAsStream("console/" + name)) {
      if (file == null) {
        throw new IllegalStateException("the gateway jar is incomplete: missing " + name);
      }
      return new String(file.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void handle(Exchange exchange, String path) {
    String name = path.isEmpty() ? PAGE : path;
    String text = texts.get(name);
    if (text == null) {
      exchange.fail(Status.NOT_FOUND.withDescription("Not Found"));
      return;
    }
    exchange
        .with("Content-Security-Policy", policy)
        .with("Referrer-Policy", "no-referrer")
        // Prevents stale files after an upgrade.
        .with("Cache-Control", "no-cache")
        .respond(200, TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), ""), text);
  }
}
