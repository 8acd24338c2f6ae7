package io.replistore.raft.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Requests for locks and elections. What was acquired on this member is released through the
 * recipe; what was acquired on another, by deleting its key.
 */
final class LockRequests {
  private final ReplicatedStore store;
  private final Wire wire;
  private final ClientRecipes recipes;
  private final Map<String, HeldLock> locks = new ConcurrentHashMap<>();
  private final Map<String, Candidate> leaders = new ConcurrentHashMap<>();

  LockRequests(ReplicatedStore store, Wire wire) {
    this.store = store;
    this.wire = wire;
    this.recipes = new ClientRecipes(store);
  }

  /** Campaigns once: after losing the leadership, it does not campaign again automatically. */
  private static final class Candidate implements CandidateListener {
    final CompletableFuture<Leadership> elected = new CompletableFuture<>();
    final CompletableFuture<Candidacy> candidacy = new CompletableFuture<>();

    @Override
    public void onElected(Leadership leadership) {
      elected.complete(leadership);
    }

    @Override
    public void onRevoked(LossReason reason) {
      candidacy.join().close();
    }
  }

  ObjectNode lock(JsonNode request, Duration timeout) {
    HeldLock held = session(request).lock(ClientRecipes.ONLY).lock(timeout);
    String key = key(request, held);
    locks.put(key, held);
    held.onLost(reason -> locks.remove(key, held));
    return acquired(key, held);
  }

  private Session session(JsonNode request) {
    LeaseId lease = LeaseId.of(request.get("lease").asLong());
    return recipes.session(lease, request.get("name").asText());
  }

  private static String key(JsonNode request, Fenced held) {
    return ClientRecipes.directory(request.get("name").asText())
        + Wire.text(held.guard().range().start());
  }

  private ObjectNode at(FencingToken token) {
    return wire.head(Revision.of(token.value()), store.status().term());
  }

  private ObjectNode acquired(String key, Fenced held) {
    return at(held.token()).put("key", key).put("token", held.token().value());
  }

  ObjectNode unlock(JsonNode request) {
    HeldLock held = locks.remove(request.get("key").asText());
    if (held != null && held.isHeld()) {
      held.close();
      return at(held.token());
    }
    return wire.head(store.kv().delete(Wire.bytes(request.get("key"))).header());
  }

  ObjectNode campaign(JsonNode request, Duration timeout) {
    Candidate candidate = new Candidate();
    candidate.candidacy.complete(
        session(request)
            .election(ClientRecipes.ONLY)
            .join(Wire.bytes(request.get("value")), candidate));
    try {
      Leadership office = candidate.elected.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      String key = key(request, office);
      leaders.put(key, candidate);
      office.onLost(reason -> leaders.remove(key, candidate));
      return acquired(key, office);
    } catch (TimeoutException e) {
      candidate.candidacy.join().close();
      throw new AcquireTimeoutException(timeout, "the lock", Optional.empty());
    } catch (InterruptedException | ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The response needs the revision of the write, which is read afterwards. */
  ObjectNode proclaim(JsonNode request) {
    Candidate candidate = leaders.get(request.get("key").asText());
    if (candidate == null) {
      return guarded(request, put(request));
    }
    Bytes value = Wire.bytes(request.get("value"));
    candidate.elected.join().proclaim(value);
    return store
        .kv()
        .get(Wire.bytes(request.get("key")))
        .find()
        .filter(now -> now.value().equals(value))
        .map(now -> wire.head(now.modRevision(), store.status().term()))
        .orElseThrow(() -> new IllegalStateException("proclaimed, and lost since"));
  }

  private static Op put(JsonNode request) {
    LeaseId lease = LeaseId.of(request.get("lease").asLong());
    return Op.put(
        Wire.bytes(request.get("key")), Wire.bytes(request.get("value")), o -> o.lease(lease));
  }

  private ObjectNode guarded(JsonNode request, Op change) {
    Compare guard =
        Compare.createRevision(Wire.bytes(request.get("key")))
            .isEqualTo(Revision.of(request.get("token").asLong()));
    TxnResult result = store.txn().when(guard).then(change).commit();
    if (!result.succeeded()) {
      throw new HoldLostException(LossReason.DELETED);
    }
    return wire.head(result.header());
  }

  ObjectNode resign(JsonNode request) {
    Candidate candidate = leaders.remove(request.get("key").asText());
    if (candidate == null) {
      return guarded(request, Op.delete(Wire.bytes(request.get("key"))));
    }
    candidate.candidacy.join().close();
    return at(candidate.elected.join().token());
  }

  /**
   * The recipe returns neither the key nor the revision, so this reads the keys as the recipe does.
   */
  ObjectNode leader(JsonNode request) {
    String directory = ClientRecipes.directory(request.get("name").asText());
    KeyRange candidates =
        KeyRange.prefix(directory + "/coordination/election/" + ClientRecipes.ONLY + "/");
    RangeResult first =
        store
            .kv()
            .range(candidates, o -> o.sort(Sort.ascending(Sort.Target.CREATE_REVISION)).limit(1));
    ObjectNode response = wire.head(first.header());
    response.set("kv", first.keyValues().stream().findFirst().map(wire::keyValue).orElse(null));
    return response;
  }
}
