package io.replistore.spring.internal.actuator;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.admin.QueueStatus;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads the start of each list of {@link Admin}, for one response of the endpoint's root. */
final class Overview {
  /** A client needs several requests per recipe. After this time, each list gets only one step. */
  static final Duration TIME_MAX = Duration.ofSeconds(3);

  private static final int STEP = 20;

  private final long deadlineNanos;
  private final ReplicatedStore store;
  private final Admin admin;
  private final Map<String, Object> state;
  private final Attention attention = new Attention();

  /** Once set, nothing more is read, as each request of a client would wait for its timeout. */
  private @Nullable String outage;

  Overview(ReplicatedStore store, Map<String, Object> state, Duration time) {
    this.deadlineNanos = System.nanoTime() + time.toNanos();
    this.store = store;
    this.admin = store.coordination().admin();
    this.state = state;
  }

  void addAll(Iterable<String> joinedElections) {
    try {
      Map<String, Object> leaders = holders(LockKind.ELECTION, "leader");
      for (String name : joinedElections) {
        leaders.computeIfAbsent(name, this::unlistedLeader);
      }
      state.put("elections", leaders);
      state.put("locks", holders(LockKind.LOCK, "holder"));
    } catch (StoreException e) {
      state.put("error", StoreException.describe(e));
      failed("locks", e);
    }
    List<QueueStatus> queues = read("queues", List.of(QueueKind.values()), admin::queues);
    queues.forEach(attention::queue);
    read("locks", List.of(LockKind.READ_WRITE_LOCK, LockKind.SEMAPHORE), admin::locks)
        .forEach(attention::lock);
    read("jobs", List.of(admin), Admin::jobs).forEach(attention::job);
    read("partitions", List.of(admin), Admin::partitionGroups).forEach(attention::group);
    read("configurations", List.of(admin), Admin::configurations).forEach(attention::configuration);
    read("usage", List.of(store), (one, o) -> new Page<>(List.of(one.status()), Optional.empty()))
        .forEach(status -> attention.quota(status, store.monitoring().reclaimableBytes()));
    state.put(
        "queues", queues.stream().map(queue -> RecipeJson.queue(queue, name -> name)).toList());
    state.put("attention", attention.problems());
  }

  /** An election beyond the end of a truncated list may have a leader. */
  private Map<String, Object> unlistedLeader(String name) {
    return admin
        .lock(LockKind.ELECTION, name)
        .map(lock -> holder(lock, "leader"))
        .orElse(Map.of("leader", ""));
  }

  private <T> Page<T> first(int count, Function<UnaryOperator<PageOptions>, Page<T>> list) {
    List<T> items = new ArrayList<>();
    Optional<String> next = Optional.empty();
    do {
      String after = next.orElse("");
      Page<T> page = list.apply(o -> o.after(after).limit(STEP));
      items.addAll(page.items());
      next = page.next();
    } while (next.isPresent() && items.size() < count && System.nanoTime() - deadlineNanos < 0);
    return new Page<>(items, next);
  }

  private Map<String, Object> holders(LockKind kind, String role) {
    Page<LockStatus> page = first(PageOptions.LIMIT_MAX, o -> admin.locks(kind, o));
    if (page.next().isPresent()) {
      state.put("truncated", true);
    }
    if (kind == LockKind.LOCK) {
      items("locks", page).forEach(attention::lock);
    }
    Map<String, Object> holders = new TreeMap<>();
    page.items().forEach(lock -> holders.put(lock.name(), holder(lock, role)));
    return holders;
  }

  private static Map<String, Object> holder(LockStatus lock, String role) {
    LockStatus.Contender holder = lock.holders().get(0);
    return new Fields()
        .put(role, holder.instance())
        .put("lease", holder.lease().toString())
        .put("token", holder.token().value())
        .since(lock.heldFor())
        .age("heldFor", lock.heldFor())
        .put("waiterCount", lock.waiterCount())
        .toMap();
  }

  /**
   * A failure is no "error" of the response: a client may lack access to recipes it does not use.
   */
  private <K, T> List<T> read(
      String view, List<K> sources, BiFunction<K, UnaryOperator<PageOptions>, Page<T>> list) {
    List<T> items = new ArrayList<>();
    for (K source : sources) {
      if (outage != null) {
        attention.unchecked(view, outage);
        break;
      }
      try {
        items.addAll(items(view, first(PageOptions.DEFAULT.limit(), o -> list.apply(source, o))));
      } catch (StoreException e) {
        failed(view, e);
      }
    }
    return items;
  }

  private <T> List<T> items(String view, Page<T> page) {
    if (page.next().isPresent()) {
      attention.unchecked(view, "there are more than " + page.items().size());
    }
    return page.items();
  }

  private void failed(String view, StoreException failure) {
    attention.unchecked(view, StoreException.describe(failure));
    if (!(failure instanceof RequestException)) {
      outage = StoreException.describe(failure);
    }
  }
}
