package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** The messages of failures. */
class FailureTextTest {
  @Test
  void message_ofAFailedDisk_endsWithTheReason() {
    assertThat(new StorageException("the log failed", new IOException("No space left on device")))
        .hasMessage("the log failed: No space left on device");
    assertThat(
            new StorageException(
                "the vote cannot be written",
                new FileSystemException("/data/vote.tmp", null, "Too many open files")))
        .hasMessage("the vote cannot be written: /data/vote.tmp: Too many open files");
  }

  @Test
  void describe_omitsTheExceptionClass() {
    assertThat(StoreException.describe(new AccessDeniedException("/data")))
        .isEqualTo("/data: Permission denied");
    assertThat(
            StoreException.describe(
                new CompletionException(new UnavailableException("no answer in time"))))
        .isEqualTo("no answer in time");
    assertThat(StoreException.describe(new IllegalStateException()))
        .isEqualTo("IllegalStateException");
  }
}
