package io.replistore.raft.internal.io.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class HeapVolumeTest {
  private final HeapVolume volume = new HeapVolume(16 * 100);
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
    volume.onAppend(1_000);
    volume.onSnapshot(new HungSnapshot());

    volume.onAppend(100);
    assertThat(waits).isZero();

    volume.onAppend(1);
    volume.onAppend(1);
    assertThat(waits).isEqualTo(2);
  }
}
