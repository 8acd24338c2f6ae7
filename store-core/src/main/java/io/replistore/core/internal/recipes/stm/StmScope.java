package io.replistore.core.internal.recipes.stm;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.core.internal.recipes.runtime.Origin;
import java.util.function.Consumer;

/**
 * The scope of a transaction or a key space. Translates the keys of key spaces from other scopes.
 *
 * @param store the scope as the application uses it
 * @param origin the store and the prefix of the scope's keys
 * @param permission given the name of a write, throws if the scope is read-only
 */
public record StmScope(ReplicatedStore store, Origin origin, Consumer<String> permission) {
  /** Implemented by the {@code coordination()} of every scope. */
  public interface Provider {
    StmScope stmScope();
  }

  /** The key in this scope that {@code key} has in {@code space}. */
  <K> Bytes keyToRead(KeySpace<K, ?> space, K key) {
    return keyIn(scopeOf(space), space, key);
  }

  /** Like {@link #keyToRead}, but throws if {@code space} is read-only. */
  <K> Bytes keyToWrite(KeySpace<K, ?> space, K key, String operation) {
    StmScope home = scopeOf(space);
    home.permission.accept(operation);
    return keyIn(home, space, key);
  }

  private <K> Bytes keyIn(StmScope home, KeySpace<K, ?> space, K key) {
    Bytes whole = home.origin.prefix().concat(space.keyOf(key));
    return whole.slice(origin.prefix().length(), whole.length());
  }

  private StmScope scopeOf(KeySpace<?, ?> space) {
    if (space.store().equals(store)) {
      return this;
    }
    StmScope home = ((Provider) space.store().coordination()).stmScope();
    Bytes absolute = home.origin.prefix().concat(space.prefix());
    if (!isSameStore(home)) {
      throw new InvalidArgumentException(
          "key space",
          absolute.toString(),
          "belongs to another store; call keySpace(...) on the store that runs the transaction");
    }
    if (!absolute.startsWith(origin.prefix())) {
      throw new InvalidArgumentException(
          "key space",
          absolute.toString(),
          "is outside the transaction's namespace "
              + origin.prefix()
              + "; call keySpace(...) on that namespace to use its keys, or stm() on a store that"
              + " contains both");
    }
    return home;
  }

  private boolean isSameStore(StmScope other) {
    if (!origin.store().equals(other.origin.store())) {
      learnCluster();
      other.learnCluster();
    }
    return origin.store().isSameStore(other.origin.store());
  }

  /** A member or client that has just opened may not know its cluster before its first read. */
  private void learnCluster() {
    if (origin.store().history() == 0) {
      var _ = store.txn().commit();
    }
  }
}
