package io.replistore.bench.compare;

import java.util.Locale;
import java.util.Map;

/** Draws ratios as bars on a logarithmic scale; ratios above 1 extend to the right of the axis. */
final class Chart {
  private static final int ROW = 24;
  private static final int LINE = 330;
  private static final int TENFOLD = 170;
  private static final int WIDTH = 900;

  private Chart() {}

  static String svg(Map<String, Double> ratios) {
    int height = ROW * (ratios.size() + 1);
    StringBuilder svg =
        new StringBuilder(
            """
            <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="13">
            <rect width="100%%" height="100%%" fill="white"/>
            """
                .formatted(WIDTH, height));
    int top = ROW / 2;
    for (Map.Entry<String, Double> bar : ratios.entrySet()) {
      svg.append(bar(bar.getKey(), bar.getValue(), top));
      top += ROW;
    }
    return svg.append("<path d=\"M%d 0V%d\" stroke=\"black\"/>\n</svg>\n".formatted(LINE, height))
        .toString();
  }

  private static String bar(String label, double ratio, int top) {
    double length = Math.log10(ratio) * TENFOLD;
    return String.format(
        Locale.ROOT,
        """
        <text x="8" y="%d">%s</text>
        <rect x="%.0f" y="%d" width="%.0f" height="%d" fill="%s"/>
        <text x="%.0f" y="%d">%.1f x</text>
        """,
        top + 15,
        label,
        LINE + Math.min(0, length),
        top + 2,
        Math.abs(length),
        ROW - 6,
        ratio < 1 ? "#d08770" : "#5e81ac",
        LINE + Math.max(0, length) + 6,
        top + 15,
        ratio);
  }
}
