package io.replistore.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The latest results of each table: JSON files with one {@link Measurement} per line, or Markdown
 * for the tables that are not a {@link Table}.
 */
final class Results {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path directory;

  Results(Path directory) {
    this.directory = directory;
  }

  private Path file(Table table) {
    return directory.resolve(table + ".jsonl");
  }

  void save(Table table, List<Measurement> measurements) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Measurement measurement : measurements) {
      lines.add(JSON.writeValueAsString(measurement));
    }
    Files.createDirectories(directory);
    Files.write(file(table), lines);
  }

  void saveMarkdown(String table, String markdown) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve(table + ".md"), markdown);
  }

  /** Empty if the table was never measured. */
  Optional<String> loadMarkdown(String table) throws IOException {
    Path file = directory.resolve(table + ".md");
    return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
  }

  /** Empty if the table was never measured. */
  List<Measurement> load(Table table) throws IOException {
    List<Measurement> measurements = new ArrayList<>();
    if (Files.exists(file(table))) {
      for (String line : Files.readAllLines(file(table))) {
        measurements.add(JSON.readValue(line, Measurement.class));
      }
    }
    return measurements;
  }
}
