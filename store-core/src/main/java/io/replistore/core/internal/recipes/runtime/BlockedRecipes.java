package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MemberStates;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.LogThrottle;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The long-lived recipes of one store that cannot work, for its health. Thread-safe. */
public final class BlockedRecipes {
  private static final Log log = Slf4jLog.of(BlockedRecipes.class);

  /** With the default backoff, this many attempts take 2 to 3 seconds. A burst is over by then. */
  private static final int OVERLOADS_MIN = 6;

  private static final int NAMED_MAX = 3;
  private static final int TEXT_CHARS_MAX = 300;

  private final Set<Status> blocked = ConcurrentHashMap.newKeySet();

  /**
   * The status of a new recipe, which works until it reports otherwise.
   *
   * @param kind such as "a candidate of election"
   * @param name the name or the keys that the application chose
   */
  public Status add(String kind, Object name) {
    return new Status(kind, name, () -> true);
  }

  /**
   * The status of a recipe that may change with each attempt, and that reports each of them. The
   * health follows every change, but a warning waits until {@code warnings} is due.
   */
  public Status add(String kind, Object name, LogThrottle warnings) {
    return new Status(kind, name, warnings::isDue);
  }

  public boolean isEmpty() {
    return blocked.isEmpty();
  }

  /** Names the first few recipes and their causes, in one line; empty if all work. */
  public String describe() {
    List<String> all =
        blocked.stream().map(Status::describe).filter(text -> !text.isEmpty()).sorted().toList();
    int named = Math.min(all.size(), NAMED_MAX);
    return String.join("; ", all.subList(0, named))
        + (all.size() > named ? "; " + (all.size() - named) + " more recipes are blocked" : "");
  }

  /**
   * What to add to the reason of {@code health}. The causes may quote stored values, and the reason
   * of an instance that does not serve reaches anyone, through probes and the errors of requests.
   */
  public String describeFor(LocalHealth health) {
    return health.state().equals(MemberStates.SERVING) ? describe() : "";
  }

  /** As {@link #describe}, without keys, and without the causes, which may quote stored values. */
  public String names() {
    List<String> all = blocked.stream().map(Status::withoutKeys).distinct().sorted().toList();
    int named = Math.min(all.size(), NAMED_MAX);
    return String.join(", ", all.subList(0, named))
        + (all.size() > named ? ", and " + (all.size() - named) + " more" : "");
  }

  /** Reads {@code source}, and removes from its reason what {@link #describe} has added. */
  public LocalHealth withoutCauses(Supplier<LocalHealth> source) {
    String causes = describe();
    LocalHealth health = source.get();
    String reason =
        causes.isEmpty()
            ? health.reason()
            : health
                .reason()
                .replace("; " + causes, "")
                .replace(causes + "; ", "")
                .replace(causes, "");
    boolean isUnchanged = causes.equals(describe());
    return new LocalHealth(
        health.state(), health.ready(), health.healthy(), isUnchanged ? reason : "");
  }

  /** Names and causes contain the application's text, which must not forge or flood a log line. */
  private static String printable(String text) {
    return MessageText.line(text, TEXT_CHARS_MAX);
  }

  private record Condition(@Nullable String cause, int overloads, boolean isClosed) {
    static final Condition WORKING = new Condition(null, 0, false);
    static final Condition CLOSED = new Condition(null, 0, true);

    Condition after(String reason, boolean isOverload) {
      if (isClosed) {
        return this;
      }
      boolean isBurst = cause == null && isOverload && overloads + 1 < OVERLOADS_MIN;
      return isBurst ? new Condition(null, overloads + 1, false) : new Condition(reason, 0, false);
    }
  }

  /** Whether one recipe works. It reports one attempt at a time; any thread may close it. */
  public final class Status {
    private final String kind;
    private final Object name;
    private final BooleanSupplier mayWarn;
    private final AtomicBoolean isLogged = new AtomicBoolean();
    private final AtomicReference<Condition> condition = new AtomicReference<>(Condition.WORKING);

    private Status(String kind, Object name, BooleanSupplier mayWarn) {
      this.mayWarn = mayWarn;
      this.kind = kind;
      this.name = name;
    }

    /** An attempt has failed. An outage changes nothing, because health already shows it. */
    public void onFailure(StoreException failure) {
      if (!RequestFailures.isUnreached(failure)) {
        block(StoreException.describe(failure), failure instanceof OverloadedException);
      }
    }

    /** The recipe cannot work, although no request has failed. */
    public void onBlocked(String reason) {
      block(reason, false);
    }

    private void block(String reason, boolean isOverload) {
      if (condition.updateAndGet(now -> now.after(reason, isOverload)).cause() == null) {
        return;
      }
      blocked.add(this);
      if (!isLogged.get() && mayWarn.getAsBoolean() && !isLogged.getAndSet(true)) {
        log.warn("a recipe is blocked recipe={} reason={}", recipe(), printable(reason));
      }
      if (condition().cause() == null) {
        blocked.remove(this); // close() may have come first
      }
    }

    public void onWorking() {
      if (condition.getAndUpdate(now -> now.isClosed() ? now : Condition.WORKING).cause() != null) {
        blocked.remove(this);
        if (isLogged.getAndSet(false)) {
          log.info("a blocked recipe works again recipe={}", recipe());
        }
      }
    }

    /** The recipe has ended. Later reports are ignored. */
    public void close() {
      if (condition.getAndSet(Condition.CLOSED).cause() != null) {
        blocked.remove(this);
        if (isLogged.getAndSet(false)) {
          log.info("a blocked recipe was closed recipe={}", recipe());
        }
      }
    }

    private Condition condition() {
      return Objects.requireNonNull(condition.get());
    }

    private String recipe() {
      return kind + " " + MessageText.quoted(name instanceof Bytes key ? key.utf8() : name + "");
    }

    private String withoutKeys() {
      return name instanceof String ? recipe() : kind + " " + MessageText.MASK;
    }

    private String describe() {
      String cause = condition().cause();
      return cause == null ? "" : recipe() + " is blocked: " + printable(cause);
    }
  }
}
