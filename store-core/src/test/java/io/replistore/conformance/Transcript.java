package io.replistore.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.StoreLimits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/**
 * One recorded sequence of requests to an initially empty etcd. The test resource {@code
 * conformance/README.md} describes the format.
 *
 * @param name the file name without its extension
 * @param limits the settings of the recorded server
 * @param steps the requests, in the order in which they were sent
 */
record Transcript(String name, StoreLimits limits, List<Step> steps) {
  // Numbers are equal as JSON only if they have the same Java type.
  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(DeserializationFeature.USE_LONG_FOR_INTS).build();
  private static final List<String> PROFILES =
      List.of("kv", "txn", "lease", "watch", "compact", "mixed", "edge", "quirk");
  private static final int SEED_MAX = 20;
  private static final int FORMAT = 1;

  /** The names of all recordings. The directory cannot be listed, since it may be inside a jar. */
  static List<String> names() {
    return PROFILES.stream()
        .flatMap(p -> IntStream.rangeClosed(1, SEED_MAX).mapToObj(seed -> p + "-" + seed))
        .toList();
  }

  /** Reads one recording from the class path. */
  static Transcript load(String name) {
    String path = "/conformance/" + name + ".jsonl.gz";
    try (InputStream file = Transcript.class.getResourceAsStream(path)) {
      if (file == null) {
        throw new IllegalArgumentException("no recording at " + path);
      }
      return parse(name, new GZIPInputStream(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Parses one JSON object. */
  static ObjectNode json(String line) {
    try {
      return (ObjectNode) MAPPER.readTree(line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Transcript parse(String name, InputStream plain) throws IOException {
    try (var lines = new BufferedReader(new InputStreamReader(plain, UTF_8))) {
      JsonNode header = json(lines.readLine());
      if (header.path("format").asInt() != FORMAT) {
        throw new IllegalArgumentException("not a recording of format " + FORMAT + ": " + name);
      }
      List<Step> steps = new ArrayList<>();
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        steps.add(new Step(steps.size() + 2, json(line)));
      }
      return new Transcript(name, limits(header), List.copyOf(steps));
    }
  }

  private static StoreLimits limits(JsonNode header) {
    return StoreLimits.builder()
        .txnOpsMax(header.path("maxTxnOps").asInt())
        .leaseTtlMin(Duration.ofSeconds(header.path("minLeaseTtl").asLong()))
        .build();
  }
}
