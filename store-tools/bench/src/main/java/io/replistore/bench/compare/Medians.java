package io.replistore.bench.compare;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;

/**
 * The medians over all rounds of one table, in the order in which they were measured. There is a
 * column for each target; or, if there is only one, for each workload.
 *
 * @param columns their names
 * @param rows by their names, the measured values of each column
 */
record Medians(List<String> columns, Map<String, Map<String, Double>> rows) {
  /** Extracts one metric from each measurement. */
  static Medians of(List<Measurement> measurements, Figure metric) {
    boolean oneTarget = measurements.stream().map(Measurement::target).distinct().count() == 1;
    Function<Measurement, String> column =
        oneTarget ? m -> m.run().workload().title() : m -> m.target().title();
    Function<Measurement, String> row =
        oneTarget ? m -> m.run().size() : m -> m.run().workload().title() + ", " + m.run().size();
    return new Medians(
        measurements.stream().map(column).distinct().toList(),
        measurements.stream()
            .collect(
                groupingBy(
                    row,
                    LinkedHashMap::new,
                    groupingBy(column, collectingAndThen(toList(), m -> median(m, metric))))));
  }

  private static double median(List<Measurement> rounds, Figure metric) {
    return median(rounds.stream().mapToDouble(metric::of));
  }

  /** The median and the range. */
  static String spread(String format, double[] values) {
    DoubleSummaryStatistics range = DoubleStream.of(values).summaryStatistics();
    return String.format(
        Locale.ROOT,
        format + " (" + format + " to " + format + ")",
        median(DoubleStream.of(values)),
        range.getMin(),
        range.getMax());
  }

  static double median(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    return (sorted[sorted.length / 2] + sorted[(sorted.length - 1) / 2]) / 2;
  }
}
