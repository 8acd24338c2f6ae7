package io.replistore.core.internal.common.duty;

import java.io.IOException;

/** Where a member keeps the state of its {@link Duties} between two processes. */
public interface DutyStorage {

  /** For a store whose data does not outlive the process. */
  DutyStorage NONE = new DutyStorage() {};

  /** The text that was saved last; empty if it is missing or damaged. */
  default String load() {
    return "";
  }

  /** Blocks; any thread. */
  default void save(String text) throws IOException {}
}
