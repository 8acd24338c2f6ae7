package io.replistore.bench.compare;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Measures tables, prints them, and keeps the results. Run it from the root with
 *
 * <pre>{@code
 * ./mvnw -q -pl store-tools/bench -am compile exec:exec -Dcompare="WRITES READS rounds=3"
 * }</pre>
 *
 * <p>{@code ALL} stands for every table of {@link Table}, and {@code DOCS} writes the latest
 * results into the documentation: {@code -Dcompare="ALL DOCS"} regenerates everything.
 *
 * <p>Options and their defaults: {@code settle=5000}, the milliseconds per workload in the warm-up
 * rounds, which repeat until throughput stops rising; then {@code rounds=3} with {@code warmUp=500}
 * and {@code time=2000}, the milliseconds of each run; {@code targets=}, a comma-separated subset
 * of the table's targets.
 *
 * <p>On JDK 21 and later, {@code -Dbench.virtual=true} runs clients on virtual threads.
 */
public final class Compare {
  private Compare() {}

  public static void main(String[] args) throws Exception {
    Map<String, String> options =
        Arrays.stream(args)
            .filter(word -> word.contains("="))
            .map(word -> word.split("=", 2))
            .collect(Collectors.toMap(word -> word[0], word -> word[1]));
    Results results = new Results(Path.of("target", "compare"));
    for (String word : args) {
      if (word.equals("DOCS")) {
        Document.write(Path.of("../.."), results);
      } else if (!word.contains("=")) {
        for (Table table :
            word.equals("ALL") ? Table.values() : new Table[] {Table.valueOf(word)}) {
          results.save(table, measure(table, options));
          System.out.println(Report.markdown(table, results.load(table)));
        }
      }
    }
  }

  private static List<Measurement> measure(Table table, Map<String, String> options)
      throws Exception {
    List<Target> targets =
        Arrays.stream(options.getOrDefault("targets", table.targetNames()).split(",", -1))
            .map(Target::valueOf)
            .filter(Target::available)
            .toList();
    long settle = Long.parseLong(options.getOrDefault("settle", "5000"));
    long warmUp = Long.parseLong(options.getOrDefault("warmUp", "500"));
    long time = Long.parseLong(options.getOrDefault("time", "2000"));
    long rounds = Long.parseLong(options.getOrDefault("rounds", "3"));
    List<Measurement> measurements = new ArrayList<>();
    try (Comparison comparison = new Comparison(table, targets)) {
      if (settle > 0) {
        comparison.warmUp(settle);
      }
      for (int i = 0; i < rounds; i++) {
        measurements.addAll(comparison.round(warmUp, time));
      }
    }
    return measurements;
  }
}
