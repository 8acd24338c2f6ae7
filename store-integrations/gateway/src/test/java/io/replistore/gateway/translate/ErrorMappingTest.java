package io.replistore.gateway.translate;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InternalErrorException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnsupportedFormatException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ErrorMappingTest {
  static Stream<StoreException> fatalErrors() {
    return Stream.of(
        new StoreClosedException(),
        new StorageException("the log cannot be written", null),
        new InternalErrorException("apply failed", null),
        new CorruptionException("a checksum is wrong"),
        new UnsupportedFormatException("a command in the log", 9, 1),
        new MemberRemovedException(MemberId.of("a")));
  }

  @ParameterizedTest
  @MethodSource("fatalErrors")
  void memberHasStopped_clientsResumeElsewhere(StoreException cause) {
    assertThat(ErrorMapping.known(cause)).isSameAs(EtcdStatus.STOPPED.status());
  }
}
