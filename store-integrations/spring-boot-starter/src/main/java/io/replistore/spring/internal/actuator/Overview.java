package io.replistore.spring.internal.actuator;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.Problem;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.admin.QueueStatus;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.ProblemCheck;
import io.replistore.api.internal.ProblemRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads the start of each list of {@link Admin}, for one response of the endpoint's root. */
final class Overview {
  /** A client needs several requests per recipe. After this time, each list gets only one step. */
  static final Duration TIME_MAX = Duration.ofSeconds(3);

  private final long deadlineNanos;

  private final Admin admin;
  private final Map<String, Object> state;

  /** Once set, nothing more is read, as each request of a client would wait for its timeout. */
  private @Nullable String outage;

  Overview(ReplicatedStore store, Map<String, Object> state, Duration time) {
    this.deadlineNanos = System.nanoTime() + time.toNanos();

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
      failed(e);
    }
    state.put("queues", queues().stream().map(RecipeJson::queue).toList());
    List<Problem> problems = new ArrayList<>();
    if (outage == null) {
      problems.addAll(admin.problems());
    } else {
      new ProblemRules("", problems::add).unchecked(Problem.Severity.WARNING, "problems", outage);
    }
    state.put("attention", Attention.of(problems));
  }

  /** An election beyond the end of a truncated list may have a leader. */
  private Map<String, Object> unlistedLeader(String name) {
    return admin
        .lock(LockKind.ELECTION, name)
        .map(lock -> holder(lock, "leader"))
        .orElse(Map.of("leader", ""));
  }

  private <T> Page<T> first(int count, Function<UnaryOperator<PageOptions>, Page<T>> list) {
    return ProblemCheck.first(count, deadlineNanos, list);
  }

  private Map<String, Object> holders(LockKind kind, String role) {
    Page<LockStatus> page = first(PageOptions.LIMIT_MAX, o -> admin.locks(kind, o));
    if (page.next().isPresent()) {
      state.put("truncated", true);
    }

    Map<String, Object> holders = new TreeMap<>();
    page.items().forEach(lock -> holders.put(lock.name(), holder(lock, role)));
    return holders;
  }

  private static Map<String, Object> holder(LockStatus lock, String role) {
    LockStatus.Contender holder = lock.holders().getFirst();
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
  private List<QueueStatus> queues() {
    List<QueueStatus> queues = new ArrayList<>();
    for (QueueKind kind : QueueKind.values()) {
      try {
        if (outage == null) {
          queues.addAll(first(PageOptions.DEFAULT.limit(), o -> admin.queues(kind, o)).items());
        }
      } catch (StoreException e) {
        failed(e);
      }
    }
    return queues;
  }

  private void failed(StoreException failure) {
    if (!(failure instanceof RequestException)) {
      outage = StoreException.describe(failure);
    }
  }
}
