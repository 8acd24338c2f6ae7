/**
 * Micrometer integration: metrics through {@link io.replistore.micrometer.ReplistoreMetrics}, and
 * tracing through {@link io.replistore.micrometer.ReplistoreObservations}.
 */
@NullMarked
package io.replistore.micrometer;

import org.jspecify.annotations.NullMarked;
