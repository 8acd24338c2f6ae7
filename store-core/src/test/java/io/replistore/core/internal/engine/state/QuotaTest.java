package io.replistore.core.internal.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.NoSpaceException;
import io.replistore.core.internal.engine.QuotaContract;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuotaTest {
  @Nested
  class InMemory extends QuotaContract {
    @Override
    public OrderedStorage newStorage() {
      return new InMemoryStorage();
    }
  }

  @Nested
  class OnDisk extends QuotaContract {
    @TempDir Path directory;

    @Override
    public OrderedStorage newStorage() {
      return RocksDbStorage.open(directory.resolve("db"), RocksDbOptions.DEFAULT);
    }

    private void reopen(long quotaBytes) {
      store.close();
      store = open(newStorage(), quotaBytes);
    }

    @Test
    void alarm_afterARestart_isStillRaised() {
      fill();
      reopen(QUOTA);
      assertThat(store.status().alarms()).containsExactly(Alarm.NO_SPACE);
      assertRejected(() -> store.kv().put("x", ""));
    }

    @Test
    void alarm_withALargerQuota_clearsOnTheNextPut() {
      fill();
      reopen(2 * QUOTA);
      assertThat(store.status().alarms()).containsExactly(Alarm.NO_SPACE);
      put("x");
      assertNoAlarm();
    }

    @Test
    void alarm_withASlightlyLargerQuota_stays() {
      fill();
      reopen(QUOTA + QUOTA / 10);
      assertThatThrownBy(() -> put("x")).isInstanceOf(NoSpaceException.class);
      assertThat(store.status().alarms()).containsExactly(Alarm.NO_SPACE);
    }

    @Test
    void alarm_withoutAQuota_clearsOnTheNextPut() {
      fill();
      reopen(0);
      put("x");
      assertNoAlarm();
      assertThat(store.status().quotaBytes()).isZero();
    }
  }
}
