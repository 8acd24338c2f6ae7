package io.replistore.gateway.http;

import io.replistore.gateway.service.Histogram;
import java.math.BigDecimal;

/** Writes the text format of Prometheus. */
final class MetricsText {
  private final StringBuilder text = new StringBuilder();

  void gauge(String name, long value) {
    type(name, "gauge");
    line(name, value);
  }

  void gauge(String name, double value) {
    type(name, "gauge");
    line(name, value);
  }

  void counter(String name, double value) {
    type(name, "counter");
    line(name, value);
  }

  void counter(String name, long value) {
    type(name, "counter");
    line(name, value);
  }

  void labelled(String name, String type, String label, String labelValue, long value) {
    type(name, type);
    line(name + "{" + label + "=\"" + labelValue + "\"}", value);
  }

  void histogram(String name, Histogram histogram) {
    type(name, "histogram");
    lines(name, "", histogram);
  }

  /** The lines of a histogram; {@code labels} may be empty. */
  void lines(String name, String labels, Histogram histogram) {
    double[] bounds = histogram.bounds();
    long[] counts = histogram.counts();
    String others = labels.isEmpty() ? "" : labels + ",";
    long sum = 0;
    for (int bucket = 0; bucket < counts.length; bucket++) {
      sum += counts[bucket];
      String bound = bucket == bounds.length ? "+Inf" : plain(bounds[bucket]);
      line(name + "_bucket{" + others + "le=\"" + bound + "\"}", sum);
    }
    String braced = labels.isEmpty() ? "" : "{" + labels + "}";
    line(name + "_sum" + braced, histogram.seconds());
    line(name + "_count" + braced, sum);
  }

  /** Formats as etcd does, without a trailing zero or an exponent: some queries name a bucket. */
  private static String plain(double bound) {
    return BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString();
  }

  void type(String name, String type) {
    text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
  }

  void line(String series, long value) {
    text.append(series).append(' ').append(value).append('\n');
  }

  void line(String series, double value) {
    text.append(series).append(' ').append(value).append('\n');
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
