package io.replistore.simulator.fidelity;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of an instance, which describes what it sees as text. The text has no revisions, because
 * the number of writes that recipes and faults make depends on timing.
 */
final class Application implements CandidateListener {
  static final KeyRange KEYS = KeyRange.prefix("/k");

  private final String name;
  private final ReplicatedStore store;

  /** What listeners have received since the last observation, each with its source. */
  private final Queue<Map.Entry<String, String>> signals = new ConcurrentLinkedQueue<>();

  private @Nullable Watcher watcher;
  private @Nullable LiveView view;
  private @Nullable HeldLock lock;
  private @Nullable Candidacy candidacy;
  private volatile @Nullable Leadership leadership;
  private volatile String reportedHealth = "";

  Application(String name, ReplicatedStore store) {
    this.name = name;
    this.store = store;
    var _ = store.cluster().addHealthListener(health -> reportedHealth = text(health));
  }

  /** The result of the call, or the exact type of its exception. */
  String outcome(Call call, int number) {
    return attempt(() -> run(call, "/k" + number % 5, "v" + number, LeaseId.of(1 + number % 2)));
  }

  String putWithRaisedTimeout() {
    return attempt(
        () -> done(() -> store.kv().put("/k", "", o -> o.timeout(Duration.ofSeconds(30)))));
  }

  String close() {
    return attempt(() -> done(store::close));
  }

  private Object run(Call call, String key, String value, LeaseId lease) {
    return switch (call) {
      case PUT -> done(() -> store.kv().put(key, value));
      case PUT_WITH_TTL -> done(() -> store.kv().put(key, value, o -> o.ttl(Script.TTL)));
      case DELETE -> store.kv().delete(key).deleted();
      case TXN ->
          store
              .txn()
              .when(Compare.exists(key))
              .then(Op.put(key, value), Op.delete("/k"))
              .orElse(Op.put("/k", value))
              .commit()
              .succeeded();
      case GET -> text(store.kv().get(key).find().stream());
      case GET_SERIALIZABLE -> text(store.kv().get(key, o -> o.serializable()).find().stream());
      case GET_AT_FIRST_REVISION -> store.kv().get(key, o -> o.atRevision(Revision.of(1))).exists();
      case RANGE -> text(store.kv().stream(KEYS));
      case GRANT -> store.leases().grant(lease, Script.TTL).ttl();
      case PUT_WITH_LEASE -> done(() -> store.kv().put(key, value, o -> o.lease(lease)));
      case KEEP_ALIVE -> store.leases().keepAlive(lease).ttl();
      case TIME_TO_LIVE -> text(store.leases().timeToLive(lease));
      case REVOKE -> done(() -> store.leases().revoke(lease));
      case WATCH -> done(this::watch);
      case VIEW -> done(() -> view = view != null ? view : store.watch().view(KEYS));
      case TRY_LOCK -> tryLock();
      case UNLOCK -> lock == null ? "no lock" : done(lock::close);
      case WRITE_UNDER_LOCK -> writeGuarded(lock, key, value);
      case JOIN -> done(this::join);
      case WITHDRAW -> done(this::withdraw);
      case ELECTED_LEADER ->
          store.coordination().election("e").leader().map(leader -> leader.value().utf8());
      case WRITE_AS_LEADER -> writeGuarded(leadership, key, value);
      case HEALTH -> text(store.cluster().health());
    };
  }

  private void watch() {
    if (watcher == null || watcher.isEnded()) {
      watcher = store.watch().watch(KEYS, this::onSignal);
    }
  }

  private void onSignal(WatchSignal signal) {
    signal
        .events()
        .forEach(
            event -> record(event.key().utf8(), event.type() + " " + event.keyValue().valueUtf8()));
    if (signal instanceof WatchSignal.Closed closed) {
      record("watcher", "Closed " + typeOf(Optional.ofNullable(closed.cause())));
    } else if (signal instanceof WatchSignal.Compacted) {
      record("watcher", "Compacted");
    }
  }

  private boolean tryLock() {
    Optional<HeldLock> acquired = store.coordination().lock("l").tryLock();
    if (acquired.isPresent()) {
      lock = acquired.get();
      var _ = lock.onLost(reason -> record("lock", reason.toString()));
    }
    return acquired.isPresent();
  }

  private void join() {
    if (candidacy == null) {
      candidacy = store.coordination().election("e").join(name, this);
    }
  }

  private void withdraw() {
    Candidacy joined = candidacy;
    candidacy = null;
    if (joined != null) {
      joined.close();
    }
  }

  /** A former holder writes too. */
  private Object writeGuarded(@Nullable Fenced hold, String key, String value) {
    return hold == null
        ? "no guard"
        : store.txn().when(hold.guard()).then(Op.put(key, value)).commit().succeeded();
  }

  @Override
  public void onElected(Leadership elected) {
    leadership = elected;
    record("election", "elected");
  }

  @Override
  public void onRevoked(LossReason reason) {
    record("election", reason.toString());
  }

  private void record(String source, String signal) {
    signals.add(Map.entry(source, signal));
  }

  /** What the listeners have received since the last call. */
  List<Map.Entry<String, String>> takeSignals() {
    List<Map.Entry<String, String>> received = new ArrayList<>();
    while (!signals.isEmpty()) {
      received.add(signals.remove());
    }
    // Keys that expire together may do so in any order. The order for each key remains.
    received.sort(Comparator.comparing(Map.Entry::getKey));
    return received;
  }

  /** What the instance knows without a request to the leader. */
  String observe() {
    return "%s, health listener %s, leader %s, data %s, view %s, locks %s, leads %s"
        .formatted(
            attempt(() -> text(store.cluster().localHealth())),
            reportedHealth,
            attempt(() -> store.cluster().leader().isPresent()),
            attempt(() -> text(store.kv().stream(KEYS, o -> o.serializable()))),
            view == null ? "none" : attempt(() -> text(view)),
            lock != null && lock.isHeld(),
            leadership != null && leadership.isHeld());
  }

  private static String attempt(Supplier<Object> call) {
    try {
      return call.get().toString();
    } catch (StoreException e) {
      return e.getClass().getSimpleName();
    }
  }

  private static String done(Runnable call) {
    call.run();
    return "done";
  }

  private static String typeOf(Optional<?> value) {
    return value.map(present -> present.getClass().getSimpleName()).orElse("-");
  }

  private static String text(KeyValue entry) {
    return entry.keyUtf8() + "=" + entry.valueUtf8() + "#" + entry.version();
  }

  private static String text(Stream<KeyValue> entries) {
    return entries.map(Application::text).toList().toString();
  }

  private static String text(LeaseStatus status) {
    return status.granted() + " " + status.keys();
  }

  private static String text(LiveView view) {
    return view.state() + " " + typeOf(view.failure()) + " " + text(view.snapshot().stream());
  }

  private static String text(LocalHealth health) {
    return health.state() + (health.ready() ? " ready" : "") + (health.healthy() ? " healthy" : "");
  }

  private static String text(ClusterHealth health) {
    return health.isHealthy() + " " + typeOf(health.leaderAbsence());
  }
}
