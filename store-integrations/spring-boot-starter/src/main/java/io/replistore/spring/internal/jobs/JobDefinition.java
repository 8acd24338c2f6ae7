package io.replistore.spring.internal.jobs;

import io.replistore.core.internal.recipes.job.ownership.JobKind;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.spring.OnLeader;
import io.replistore.spring.OnPartitions;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.boot.convert.DurationStyle;

/**
 * An {@link OnLeader} or {@link OnPartitions} annotation, with its placeholders resolved.
 *
 * @param catchUp zero if missed runs are not repeated
 * @param runTimeout zero for none
 */
record JobDefinition(JobScope scope, Duration catchUp, Duration runTimeout) {
  static JobDefinition of(Annotation annotation, UnaryOperator<String> placeholders) {
    if (annotation instanceof OnPartitions job) {
      Attributes read = new Attributes(JobKind.PARTITIONS, placeholders);
      return read.define(
          JobScope.group(read.name(job.name(), "a group"), job.count()),
          job.catchUp(),
          job.runTimeout());
    }
    OnLeader job = (OnLeader) annotation;
    Attributes read = new Attributes(JobKind.LEADER, placeholders);
    return read.define(
        JobScope.election(read.name(job.value(), "an election")), job.catchUp(), job.runTimeout());
  }

  private record Attributes(JobKind kind, UnaryOperator<String> placeholders) {
    JobDefinition define(JobScope scope, String catchUp, String runTimeout) {
      return new JobDefinition(
          scope, duration("catchUp", catchUp), duration("runTimeout", runTimeout));
    }

    String name(String value, String what) {
      String name = placeholders.apply(value);
      if (name.isEmpty() || name.contains("${")) {
        throw new IllegalStateException(
            "%s(\"%s\") resolves to \"%s\", which is not %s name; set the property"
                .formatted(JobMethods.label(kind), value, name, what));
      }
      return name;
    }

    Duration duration(String attribute, String value) {
      String text = value.isEmpty() ? "" : placeholders.apply(value).strip();
      if (text.isEmpty()) {
        return Duration.ZERO;
      }
      return parse(text)
          .filter(duration -> duration.compareTo(Duration.ZERO) > 0)
          .orElseThrow(() ->
              new IllegalStateException(
                  "%s has %s = \"%s\", which is not a positive whole number with a unit; write it like \"30m\" or \"PT6H\", or leave it empty"
                      .formatted(JobMethods.label(kind), attribute, text)));
    }

    /** Spring would read a bare number as milliseconds. */
    private static Optional<Duration> parse(String text) {
      try {
        return Character.isDigit(text.charAt(text.length() - 1))
            ? Optional.empty()
            : Optional.of(DurationStyle.detectAndParse(text));
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
    }
  }
}
