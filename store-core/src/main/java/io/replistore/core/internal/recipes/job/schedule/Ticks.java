package io.replistore.core.internal.recipes.job.schedule;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The fixed due times of a job. {@code toString} describes them for operators. */
public interface Ticks {
  /** The first due time after {@code time}; null if there is none. */
  @Nullable Instant after(Instant time);
}
