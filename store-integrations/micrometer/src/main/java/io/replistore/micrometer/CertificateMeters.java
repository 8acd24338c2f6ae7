package io.replistore.micrometer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.replistore.micrometer.MetricsCache.Reading;
import io.replistore.micrometer.internal.Meters;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** How long the TLS certificates stay valid. */
final class CertificateMeters {
  private static final String NAME = "replistore.certificate.remaining";

  private final MetricsCache metrics;
  private final Tags tags;

  CertificateMeters(MetricsCache metrics, Tags tags) {
    this.metrics = metrics;
    this.tags = tags;
  }

  /** Binds all {@code uses} in advance, because a gateway may be opened later. */
  void bindTo(MeterRegistry registry, List<String> uses) {
    for (String use : uses) {
      bind(registry, use, false);
      bind(registry, use, true);
    }
  }

  private void bind(MeterRegistry registry, String use, boolean isAuthority) {
    Tags with = tags.and("use", use).and("kind", isAuthority ? "ca" : "own");
    Meters.remove(registry, NAME, with);
    TimeGauge.builder(
            NAME, metrics, TimeUnit.SECONDS, f -> f.now(r -> remaining(r, use, isAuthority)))
        .description("time until the certificate expires; negative if it has expired")
        .tags(with)
        .register(registry);
  }

  private static double remaining(Reading reading, String use, boolean isAuthority) {
    return reading.certificates().stream()
        .filter(one -> one.use().equals(use) && one.isAuthority() == isAuthority)
        .mapToDouble(one -> Duration.between(Instant.now(), one.notAfter()).toSeconds())
        .min()
        .orElse(Double.NaN);
  }
}
