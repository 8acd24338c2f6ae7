package io.replistore.raft;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A discovery that runs no application code, and can therefore be called before the store opens.
 */
interface BuiltInDiscovery extends Discovery {
  /** The addresses that {@code discovery} finds now; none if it fails or is the application's. */
  static List<String> findEarly(Optional<Discovery> discovery) {
    try {
      return discovery.orElse(null) instanceof BuiltInDiscovery builtIn
          ? builtIn.find()
          : List.of();
    } catch (IOException | RuntimeException e) {
      return List.of(); // The running member retries, and reports the failure.
    }
  }
}
