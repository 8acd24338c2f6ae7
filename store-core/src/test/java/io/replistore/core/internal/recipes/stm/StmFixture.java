package io.replistore.core.internal.recipes.stm;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.stm.Stm;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A store and its transaction functions, for the contracts. */
public abstract class StmFixture {
  static final Duration LEASE_TTL = Duration.ofSeconds(60);

  ReplicatedStore store;
  Stm stm;

  /** A new, empty store, with the default limit on operations. */
  protected abstract ReplicatedStore open();

  static Stm on(ReplicatedStore store) {
    return store.coordination().stm();
  }

  @BeforeEach
  void openStore() {
    store = open();
    stm = on(store);
  }

  @AfterEach
  void close() {
    store.close();
  }

  Revision put(String key, String value) {
    return store.kv().put(key, value).revision();
  }

  String value(String key) {
    return store.kv().get(key).utf8();
  }

  /** Runs {@code change} only the first time, to simulate one concurrent write. */
  static Runnable once(Runnable change) {
    AtomicReference<Runnable> left = new AtomicReference<>(change);
    return () -> left.getAndSet(() -> {}).run();
  }

  static KeySpace<String, String> space(ReplicatedStore scope, String prefix) {
    return scope.coordination().keySpace(prefix, Codec.utf8(), Codec.utf8());
  }
}
