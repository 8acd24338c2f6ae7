package io.replistore.examples.orders.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Draws the curves as one SVG, in two columns, with the faults shaded. */
record Plot(Timeline.Span run, List<Timeline.Span> faults) {
  private static final int WIDTH = 380;
  private static final int HEIGHT = 100;
  private static final int GAP = 55;

  String draw(List<Curve> curves) {
    StringBuilder panels = new StringBuilder();
    for (int i = 0; i < curves.size(); i++) {
      panels.append(
          "<g transform='translate(%s %s)'>%n%s</g>%n"
              .formatted(
                  GAP + i % 2 * (WIDTH + GAP),
                  GAP / 2 + i / 2 * (HEIGHT + GAP),
                  panel(curves.get(i))));
    }
    return """
    <svg xmlns='http://www.w3.org/2000/svg' width='%s' height='%s' font-family='sans-serif' font-size='12'>
    <rect width='100%%' height='100%%' fill='white'/>
    %s</svg>
    """
        .formatted(2 * (WIDTH + GAP) + GAP / 2, (curves.size() + 1) / 2 * (HEIGHT + GAP), panels);
  }

  private String panel(Curve curve) {
    long max = (long) Math.ceil(curve.max());
    String points =
        curve.points().subMap(run.from(), run.to()).entrySet().stream()
            .map(point ->
                x(point.getKey()) + "," + Math.round(HEIGHT * (1 - point.getValue() / max)))
            .collect(Collectors.joining(" "));
    String shades =
        faults.stream()
            .map(fault ->
                "<rect x='%s' width='%s' height='%s' fill='#fdd'/>"
                    .formatted(x(fault.from()), x(fault.to()) - x(fault.from()), HEIGHT))
            .collect(Collectors.joining());
    return """
    %3$s<rect width='%1$s' height='%2$s' fill='none' stroke='#bbb'/>
    <text y='-7' font-weight='bold'>%4$s</text>
    <g text-anchor='end'><text x='-5' y='10'>%5$s</text><text x='-5' y='%2$s'>0</text>
    <text x='%1$s' y='%2$s' dy='15'>%6$s min</text></g>
    <polyline fill='none' stroke='#25c' points='%7$s'/>
    """
        .formatted(
            WIDTH,
            HEIGHT,
            shades,
            curve.name(),
            max,
            Duration.between(run.from(), run.to()).toMinutes(),
            points);
  }

  private long x(Instant time) {
    return WIDTH
        * Duration.between(run.from(), time).toMillis()
        / Duration.between(run.from(), run.to()).toMillis();
  }
}
