package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.HeldPartition;

/** One tenure of a partition, or of a leadership, whose number is 0. */
public record Hold(int number, Fenced fenced) {
  static Hold of(HeldPartition partition) {
    return new Hold(partition.number(), partition);
  }

  public boolean isHeld() {
    return fenced.isHeld();
  }
}
