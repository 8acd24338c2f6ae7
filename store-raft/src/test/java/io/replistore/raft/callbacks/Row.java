package io.replistore.raft.callbacks;

import io.replistore.api.ReplicatedStore;
import java.util.List;

/**
 * What the store does when one kind of callback fails.
 *
 * @param callbacks the names that {@link CallbackFailuresTest} gives to the callbacks
 */
record Row(List<String> callbacks, Check check) {
  interface Check {
    void run(ReplicatedStore store, Fault fault) throws Exception;
  }

  static Row row(String callbacks, Check check) {
    return new Row(List.of(callbacks.split(" ")), check);
  }
}
