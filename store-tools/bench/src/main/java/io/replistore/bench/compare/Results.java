package io.replistore.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The latest results of each table: JSON files with one {@link Measurement} per line. */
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
