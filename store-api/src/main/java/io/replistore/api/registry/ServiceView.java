package io.replistore.api.registry;

import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.view.LiveView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The instances of a service in memory, updated automatically like a {@link LiveView}. The view
 * shows the local data of this member. While there is no leader the view does not change, because
 * no lease can expire then.
 *
 * <p>Thread-safe; {@link #instances} takes no lock. A view is not garbage collected while it is
 * open: end it with {@link #close}, or by closing the store.
 */
public interface ServiceView extends AutoCloseable {
  /** The name of the service. */
  String service();

  /**
   * The registered instances in the order of their ids, after waiting for the first load like
   * {@link LiveView#snapshot}. The list is immutable. A call decodes only the instances that have
   * changed since the previous one.
   */
  List<ServiceInstance> instances();

  /** The instance with that id; empty if it is not registered. */
  Optional<ServiceInstance> find(String id);

  /** Completes when a leader has confirmed the content; see {@link LiveView#ready}. */
  CompletableFuture<Void> ready();

  /** Completes when the view is at {@code revision} or later; see {@link LiveView#await}. */
  CompletableFuture<Void> await(Revision revision);

  /** Calls {@code listener} for all current instances, and then for every change. */
  Subscription addListener(ServiceListener listener);

  /** Ends the view. Closing twice does nothing. */
  @Override
  void close();
}
