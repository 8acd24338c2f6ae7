package io.replistore.core.internal.frontend;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.Leases;
import io.replistore.api.watch.Watches;
import java.util.concurrent.Executor;

/**
 * A store whose keys, watches, leases, recipes and scopes come from a {@link Frontend}. A subclass
 * adds the cluster, status, metrics, monitoring and maintenance, and closes the frontend.
 */
public abstract class FrontendStore implements ReplicatedStore {
  /** The frontend that has this store as its owner. */
  protected abstract Frontend frontend();

  @Override
  public final KeyValueStore kv() {
    return frontend().calls().kv();
  }

  @Override
  public final Txn txn() {
    return frontend().calls().txn();
  }

  @Override
  public final Watches watch() {
    return frontend().watches();
  }

  @Override
  public final Leases leases() {
    return frontend().calls().leases();
  }

  @Override
  public final Coordination coordination() {
    return frontend().coordination();
  }

  @Override
  public final AsyncStore async() {
    return frontend().calls().async();
  }

  @Override
  public final AsyncStore async(Executor executor) {
    return frontend().async(executor);
  }

  @Override
  public final ReplicatedStore namespace(Bytes prefix) {
    return frontend().namespace(prefix);
  }

  @Override
  public final ReplicatedStore readOnly() {
    return frontend().readOnly();
  }
}
