package io.replistore.gateway.port;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

class GrpcWarmUpTest {
  /** A gateway only logs a failure, so an upgrade of gRPC could break the warm-up unnoticed. */
  @Test
  void run_completesACall() {
    assertThatCode(() -> GrpcWarmUp.run(Thread::new)).doesNotThrowAnyException();
  }
}
