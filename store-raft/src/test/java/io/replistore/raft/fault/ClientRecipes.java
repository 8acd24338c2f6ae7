package io.replistore.raft.fault;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Session;
import io.replistore.api.lease.LeaseId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The store's recipes, on leases that clients own. Clients identify a recipe by the prefix of its
 * keys, so each recipe has its own namespace.
 */
final class ClientRecipes {
  /** The name of the only recipe in a namespace. */
  static final String ONLY = "only";

  private final ReplicatedStore store;
  private final SessionFactory factory;
  private final Map<Use, Session> sessions = new ConcurrentHashMap<>();

  /** A lease that is used for the recipes of a name. */
  private record Use(LeaseId lease, String name) {}

  ClientRecipes(ReplicatedStore store) {
    this.store = store;
    this.factory = new SessionFactory(store);
  }

  /** The key prefix of the recipes with that name. */
  static String directory(String name) {
    return name + "/";
  }

  /**
   * A key as clients see it. They treat every key in a recipe's directory as a holder or waiter. A
   * session has one additional key, which is shown directly after that directory to preserve the
   * order.
   */
  static String shown(String key) {
    return key.replace("//coordination/session/", "0session/");
  }

  /** The session on that lease, which lasts as long as the lease, or until it is unreachable. */
  Session session(LeaseId lease, String name) {
    Use use = new Use(lease, name);
    Session open = sessions.get(use);
    if (open == null || !open.isAlive()) {
      open = open(lease, name);
      sessions.put(use, open);
      open.onLost(reason -> sessions.entrySet().removeIf(each -> !each.getValue().isAlive()));
    }
    return open;
  }

  private Session open(LeaseId lease, String name) {
    ReplicatedStore part = new LentLease(store.namespace(directory(name)), lease).asStore();
    return factory.open(part, Bytes.utf8(directory(name)));
  }
}
