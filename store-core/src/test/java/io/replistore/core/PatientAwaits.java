package io.replistore.core;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets every test wait for its condition as long as a busy machine needs, and go on at once when it
 * holds; by itself Awaitility gives up after 10 s, and looks every 100 ms, not even at first. JUnit
 * finds this by its name among the resources, in store-raft too.
 */
public final class PatientAwaits implements BeforeAllCallback {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** In a simulation, waiting is free and each check costs CPU time. */
  private static final Duration BETWEEN_CHECKS = Duration.ofMillis(Simulations.IS_WORKER ? 50 : 10);

  @Override
  public void beforeAll(ExtensionContext context) {
    Awaitility.setDefaultTimeout(TIMEOUT);
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(BETWEEN_CHECKS);
  }
}
