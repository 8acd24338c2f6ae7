package io.replistore.core.internal.common.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Several threads wait for the same operation, which fails. */
class RethrownTest {
  private static final IOException CAUSE = new IOException("on purpose");

  private static StoreException thrownToOne(StoreException failure) {
    return Rethrown.here(failure);
  }

  @Test
  void here_forSeveralCallers_eachGetsItsOwnWithTheCause() {
    StoreException failure = new UnavailableException("no session was opened", CAUSE);
    StoreException one = thrownToOne(failure);
    StoreException other = Rethrown.here(failure);
    one.addSuppressed(new IllegalStateException("when one was closing something"));

    assertThat(one.getStackTrace()[1].getMethodName()).isEqualTo("thrownToOne");
    assertThat(other.getStackTrace()[1].getMethodName()).startsWith("here_forSeveralCallers");
    assertThat(other)
        .isExactlyInstanceOf(UnavailableException.class)
        .hasMessage("no session was opened")
        .hasCause(CAUSE)
        .hasNoSuppressedExceptions();
  }

  @Test
  void here_storeHasFailed_eachGetsItsOwnStackTrace() {
    StoreException failure = new StorageException("the disk is full", CAUSE);
    StoreException one = Rethrown.here(failure);
    one.addSuppressed(new IllegalStateException("when one was closing something"));

    assertThat(Rethrown.here(failure)).hasNoSuppressedExceptions().hasCause(CAUSE);
    assertThat(one.getStackTrace()).isEqualTo(failure.getStackTrace());
  }

  @Test
  void here_failureHasValues_keepsThem() {
    StoreException failure = new LeaseNotFoundException(LeaseId.of(7));

    assertThat(((LeaseNotFoundException) Rethrown.here(failure)).lease()).isEqualTo(LeaseId.of(7));
  }
}
