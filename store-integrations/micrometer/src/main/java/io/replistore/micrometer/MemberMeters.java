package io.replistore.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.replistore.api.internal.MeterTable;
import io.replistore.api.internal.MetricsCache;
import io.replistore.api.internal.MetricsCache.Reading;
import io.replistore.micrometer.internal.Meters;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Registers the rows of the {@link MeterTable}. */
record MemberMeters(MetricsCache metrics, MeterRegistry registry, Tags tags) {
  void bind(MeterTable.Row<Reading> row) {
    Tags all = tagsOf(row, tags);
    Meters.remove(registry, row.name(), all);
    boolean isBytes =
        row.type() == MeterTable.Type.BYTES || row.type() == MeterTable.Type.BYTE_COUNTER;
    String unit = isBytes ? BaseUnits.BYTES : null;
    switch (row.type()) {
      case GAUGE, BYTES ->
          Gauge.builder(row.name(), metrics, cache -> cache.now(row.value()))
              .description(row.description())
              .baseUnit(unit)
              .tags(all)
              .strongReference(true) // nothing else may reference the metrics
              .register(registry);
      case SECONDS ->
          TimeGauge.builder(row.name(), metrics, TimeUnit.SECONDS, cache -> cache.now(row.value()))
              .description(row.description())
              .tags(all)
              .register(registry);
      case COUNTER, BYTE_COUNTER ->
          FunctionCounter.builder(row.name(), metrics, cache -> cache.total(row.value()))
              .description(row.description())
              .baseUnit(unit)
              .tags(all)
              .register(registry);
    }
  }

  static Tags tagsOf(MeterTable.Row<?> row, Tags common) {
    Tags all = common;
    for (Map.Entry<String, String> tag : row.tags().entrySet()) {
      all = all.and(tag.getKey(), tag.getValue());
    }
    return all;
  }
}
