package io.replistore.core;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Configures Awaitility with a timeout long enough for a busy machine, and with fast polling. Its
 * defaults are a 10 s timeout, and a 100 ms poll interval and initial delay. JUnit loads this
 * extension as a service, in store-raft too.
 */
public final class PatientAwaits implements BeforeAllCallback {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** In a simulation, waiting is free and each check costs CPU time. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(Simulations.IS_WORKER ? 50 : 10);

  @Override
  public void beforeAll(ExtensionContext context) {
    Awaitility.setDefaultTimeout(TIMEOUT);
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(POLL_INTERVAL);
  }
}
