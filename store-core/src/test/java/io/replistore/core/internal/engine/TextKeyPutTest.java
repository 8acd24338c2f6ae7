package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.PutResult;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import org.junit.jupiter.api.Test;

class TextKeyPutTest {
  @Test
  void put_bytesInANamespace_getsThePrefixAndTheOptions() {
    Bytes first = Bytes.of((byte) 0xfd);
    Bytes second = Bytes.of((byte) 0xfe);
    Bytes third = Bytes.of((byte) 0xff);
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      ReplicatedStore app = store.namespace("/app/");
      app.kv().put("k", first);

      PutResult blocking = app.kv().put("k", second, o -> o.withPrevious());
      PutResult async = app.async().kv().put("k", third, o -> o.withPrevious()).join();

      assertThat(blocking.previous().value()).isEqualTo(first);
      assertThat(async.previous().value()).isEqualTo(second);
      assertThat(store.kv().get("/app/k").value()).isEqualTo(third);
    }
  }
}
