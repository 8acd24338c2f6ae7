package io.replistore.spring.internal;

import io.replistore.api.coordination.HeldPartition;

/** The body of an {@code @OnPartitions} method. */
public interface PartitionJob {
  void run(HeldPartition partition) throws Throwable;
}
