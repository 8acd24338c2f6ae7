package io.replistore.simulation;

import io.replistore.core.internal.store.storage.OrderedStorage;
import java.util.Random;

/** The storage that survives a member's crash. */
interface Disk {
  /** Opens the storage on it, once. */
  OrderedStorage open();

  /**
   * The disk as a crash at this moment would leave it. The current storage is abandoned; closing it
   * afterwards does not affect the new disk.
   *
   * @param random chooses among the states that the storage contract allows
   */
  Disk afterCrash(Random random);

  /** The disk after its storage was closed. */
  Disk afterClose();
}
