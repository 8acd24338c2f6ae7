package io.replistore.core.testing;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;

/**
 * One process of the application in a {@link TestStore}, with its own name, default session,
 * watchers and copy of the data.
 *
 * <pre>{@code
 * TestInstance first = test.instance("a");
 * startImporter(first.store());
 * startImporter(test.instance("b").store());
 * first.crash();
 * test.clock().advance(Duration.ofSeconds(16)); // the session has expired, and b leads
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class TestInstance {
  private final MemberId id;
  private final SharedLog shared;

  /** The current run of the process, or its last one. */
  private volatile Node node;

  TestInstance(MemberId id, SharedLog shared) {
    this.id = id;
    this.shared = shared;
    this.node = shared.open(id, new InMemoryStorage());
  }

  /** The name, as in {@link TestStore#instance} and in the holders of locks. */
  public String name() {
    return id.name();
  }

  /**
   * The open store of this instance. After a {@link #restart} it is another object. Closing the
   * store stops the instance gracefully, which releases its locks and leaderships at once.
   *
   * @throws IllegalStateException if the instance is down
   */
  public ReplicatedStore store() {
    return running().store();
  }

  /** Whether the store is open, even if the instance is disconnected. */
  public boolean isUp() {
    return node.isUp();
  }

  /**
   * Ends the process without any cleanup, so its locks and leaderships last until their session's
   * TTL has passed. Further calls of its store throw {@link StoreClosedException}. Unlike in a real
   * crash, its listeners are notified and its workers are stopped, so that no thread is left
   * behind.
   *
   * @throws IllegalStateException if the instance is down
   */
  public void crash() {
    running().crash();
  }

  /**
   * Opens the store again, as a new process with new sessions. The instance is connected, and has
   * caught up if there is a quorum.
   *
   * @return the new store
   * @throws IllegalStateException if the instance is up
   */
  public ReplicatedStore restart() {
    return shared.exclusively(() -> {
      if (isUp()) {
        throw new IllegalStateException(
            "instance " + id + " is up; crash it or close its store first");
      }
      node = shared.open(id, node.lastData());
      return node.store();
    });
  }

  /**
   * Partitions the instance from the cluster until {@link #reconnect}. Its writes, linearizable
   * reads and renewals throw {@link NoLeaderException}, and its serializable reads and watchers see
   * no further changes. As the clock advances, its sessions are lost and their leases expire. Does
   * nothing if the instance is disconnected.
   *
   * @throws IllegalStateException if the instance is down
   */
  public void disconnect() {
    shared.disconnect(running());
  }

  /**
   * Ends the partition. If there is a quorum, the instance catches up, and its watchers receive
   * what they have missed. Does nothing if the instance is connected.
   *
   * @throws IllegalStateException if the instance is down
   */
  public void reconnect() {
    shared.reconnect(running());
  }

  private Node running() {
    Node now = node;
    if (!now.isUp()) {
      throw new IllegalStateException("instance " + id + " is down; restart it first");
    }
    return now;
  }

  void close() {
    node.store().close();
  }

  @Override
  public String toString() {
    return name();
  }
}
