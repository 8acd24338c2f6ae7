package io.replistore.api.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class UnexpectedFailureTest {
  private static StoreException of(Throwable cause) {
    return StoreException.unexpected("apply failed", cause);
  }

  @Test
  void unexpected_noCheckHasFailed_isABug() {
    assertThat(of(new IllegalStateException("why")))
        .isInstanceOf(InternalErrorException.class)
        .hasMessageEndingWith("apply failed: IllegalStateException: why");
    assertThat(of(new StackOverflowError())).isInstanceOf(InternalErrorException.class);
    assertThat(of(null)).isInstanceOf(InternalErrorException.class);
  }

  @Test
  void unexpected_knownFailureIsWrapped_keepsItsCategory() {
    assertThat(of(new CompletionException(new CorruptionException("bad checksum"))))
        .isInstanceOf(CorruptionException.class);
    assertThat(of(new UncheckedIOException(new IOException("full"))))
        .isExactlyInstanceOf(StorageException.class);
    assertThat(of(new IOException(new OutOfMemoryError())))
        .isInstanceOf(MemoryExhaustedException.class);
  }
}
