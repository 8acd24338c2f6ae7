package io.replistore.core.internal.recipes.session;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A per-session fencing key that is normally never written. It allows a request with an unknown
 * outcome to be undone reliably, even if that request is still in flight.
 *
 * <p>Every request that creates a key of the session compares the gate's revision. To undo the
 * request, one transaction deletes the key and writes the gate. If the request arrives later, its
 * compare fails and it creates nothing; if it arrived earlier, its key was deleted.
 */
public final class FenceKey {
  private static final Pattern ANY = Pattern.compile(RecipeKind.SESSION.anyName() + "\\z");

  private final LeaseId lease;
  private final Bytes key;
  private final RecipeStore store;

  /**
   * The last known revision of each written gate of this lease, by scope. A stale one costs one
   * failed attempt. Scopes with the same keys are equal.
   */
  private final Map<RecipeStore, Revision> revisions;

  FenceKey(SessionLease lease, RecipeStore store) {
    this.lease = lease.id();
    this.key = RecipeKind.SESSION.directory().key(lease.id().toString());
    this.store = store;
    this.revisions = lease.gates();
  }

  /** The gate's last known revision; zero if it was never written. */
  public Revision revision() {
    return revisions.getOrDefault(store, Revision.ZERO);
  }

  /** Records that the gate was found at {@code found}. */
  public void isAt(Revision found) {
    if (found.equals(Revision.ZERO)) {
      revisions.remove(store);
    } else {
      revisions.put(store, found);
    }
  }

  /** The compare for a request: the gate has not been written since {@code known}. */
  public Compare unmoved(Revision known) {
    return Compare.modRevision(key).isEqualTo(known);
  }

  /** Reads the gate. Must be the first operation of the failure branch; see {@link #of}. */
  public Op check() {
    return Op.get(key);
  }

  /** The gate's revision, from the result of a request whose compares failed. */
  public static Revision of(TxnResult rejected) {
    KeyValue gate = rejected.range(0).first();
    return gate == null ? Revision.ZERO : gate.modRevision();
  }

  /** Writes the gate, so that all requests in flight fail their compare. */
  public Op move() {
    return Op.put(key, Bytes.empty(), o -> o.lease(lease));
  }

  /** Whether {@code key} is the fencing key of a session, in any namespace. */
  public static boolean isFence(String key) {
    return ANY.matcher(key).find();
  }
}
