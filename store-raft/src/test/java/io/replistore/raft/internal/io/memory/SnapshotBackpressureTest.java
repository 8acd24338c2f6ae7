package io.replistore.raft.internal.io.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class SnapshotBackpressureTest {
  private final SnapshotBackpressure pressure = new SnapshotBackpressure(100);
  private int waits;

  private final class HungSnapshot extends CompletableFuture<Boolean> {
    @Override
    public Boolean get(long timeout, TimeUnit unit) throws TimeoutException {
      waits++;
      throw new TimeoutException();
    }
  }

  @Test
  void onAppend_waitsOnlyBeyondTheAllowanceOfEachSnapshot() {
    pressure.onAppend(1_000);
    pressure.onSnapshot(new HungSnapshot());

    pressure.onAppend(100);
    assertThat(waits).isZero();

    pressure.onAppend(1);
    pressure.onAppend(1);
    assertThat(waits).isEqualTo(2);
  }
}
