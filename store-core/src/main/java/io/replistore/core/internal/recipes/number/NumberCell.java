package io.replistore.core.internal.recipes.number;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.AsyncCalls;
import io.replistore.core.internal.recipes.runtime.ConflictRetry;
import io.replistore.core.internal.recipes.runtime.Nonces;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.Txns;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.RecipeName;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;

/**
 * A number in a key that is changed by compare-and-set.
 *
 * <p>Each change also writes a unique mark. So if the outcome of a change is unknown, it can be
 * found in the history: the change was applied if and only if the first change after the version
 * that it was based on has its mark.
 */
final class NumberCell {
  private final RecipeStore store;
  private final Bytes key;
  private final NextChange nextChange;

  NumberCell(SessionSource sessions, RecipeKind kind, String name) {
    this(sessions.store(), kind.keys(name).key("value"), sessions.context().ticker());
  }

  NumberCell(RecipeStore store, Bytes key, Ticker ticker) {
    this.store = store;
    this.key = key;
    this.nextChange = new NextChange(store, key, ticker);
  }

  Bytes key() {
    return key;
  }

  /**
   * A state of the cell.
   *
   * @param content the number and its mark, if the key exists
   * @param entry the key, if it exists
   * @param asOf a revision at which the cell had this state
   */
  record Seen(MarkedNumber content, Optional<KeyValue> entry, Revision asOf) {
    static Seen of(Optional<KeyValue> entry, Revision asOf) {
      return new Seen(entry.map(MarkedNumber::of).orElse(MarkedNumber.ABSENT), entry, asOf);
    }

    static Seen of(GetResult result) {
      return of(result.find(), result.revision());
    }

    boolean exists() {
      return entry.isPresent();
    }

    long number() {
      return content.number();
    }

    /** The revision of the newest change; zero if the key does not exist. */
    Revision revision() {
      return entry.map(KeyValue::modRevision).orElse(Revision.ZERO);
    }
  }

  /**
   * The result of an attempt.
   *
   * @param done whether this attempt produced the cell's state
   * @param number the cell's current number
   * @param revision the revision of the change that set it
   * @param now the conflicting state that was found; empty if there was none
   */
  record Outcome(boolean done, long number, Revision revision, Optional<Seen> now) {}

  /** Reads it, linearizably. */
  Seen read() {
    return Seen.of(store.kv().get(key));
  }

  CompletableFuture<Seen> readAsync() {
    return Futures.of(() -> store.async().kv().get(key, o -> o)).thenApply(Seen::of);
  }

  /**
   * Sets the number to the result of {@code step}, which is given the current state. Retries after
   * a conflict, for a limited number of times. If the result is the current number, nothing is
   * written.
   */
  Outcome update(ToLongFunction<Seen> step) {
    ConflictRetry retry = new ConflictRetry(this::recipe);
    Seen seen = read();
    while (true) {
      long number = step.applyAsLong(seen);
      if (seen.exists() && number == seen.number()) {
        return new Outcome(true, number, seen.revision(), Optional.empty());
      }
      Outcome outcome = replace(seen, number);
      if (outcome.done()) {
        return outcome;
      }
      retry.failed();
      seen = next(outcome, retry);
    }
  }

  /** The state to retry from after {@code rejected}. */
  Seen next(Outcome rejected, ConflictRetry retry) {
    return rejected.now().filter(now -> retry.isImmediate()).orElseGet(this::read);
  }

  /** Sets {@code number} if the cell is unchanged since {@code seen}. */
  Outcome replace(Seen seen, long number) {
    MarkedNumber next = new MarkedNumber(number, Nonces.next());
    TxnRequest change = change(seen, next);
    try {
      return outcome(Txns.commit(store, change), next);
    } catch (IndeterminateException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      return find(seen, change, next, e);
    }
  }

  /**
   * Like {@link #replace}, without blocking, as a step of a call that is measured as a whole. The
   * rare search of the history after a lost response blocks a thread of {@code context}.
   */
  CompletableFuture<Outcome> replaceAsync(Seen seen, long number, RecipeContext context) {
    MarkedNumber next = new MarkedNumber(number, Nonces.next());
    TxnRequest change = change(seen, next);
    AsyncCalls calls = context.async();
    return Futures.of(() -> calls.step(() -> store.async().txn(change)))
        .thenApply(result -> outcome(result, next))
        .exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof IndeterminateException lost
                ? CompletableFuture.supplyAsync(
                    () -> calls.step(() -> find(seen, change, next, lost)), context::runBlocking)
                : CompletableFuture.failedFuture(failure));
  }

  private TxnRequest change(Seen seen, MarkedNumber next) {
    return TxnRequest.when(Compare.modRevision(key).isEqualTo(seen.revision()))
        .then(Op.put(key, next.encoded()))
        .orElse(Op.get(key));
  }

  private Outcome outcome(TxnResult result, MarkedNumber next) {
    return result.succeeded()
        ? new Outcome(true, next.number(), result.revision(), Optional.empty())
        : found(Seen.of(Optional.ofNullable(result.range(0).first()), result.revision()));
  }

  private static Outcome found(Seen now) {
    return new Outcome(false, now.number(), now.revision(), Optional.of(now));
  }

  /** Determines whether the change was applied, and retries it if that is safe. */
  private Outcome find(
      Seen seen, TxnRequest change, MarkedNumber next, IndeterminateException lost) {
    try {
      Optional<KeyValue> first = nextChange.after(seen);
      if (first.isEmpty() && seen.exists()) {
        // The first request may still be in flight. Retrying is safe, because only one of the two
        // can find the cell unchanged.
        TxnResult again = Txns.commit(store, change);
        if (again.succeeded()) {
          return outcome(again, next);
        }
        first = nextChange.after(seen);
      }
      if (first.isPresent()) {
        return outcomeOf(first.get(), next);
      }
    } catch (StoreException e) {
      lost.addSuppressed(e);
    }
    throw lost;
  }

  private Outcome outcomeOf(KeyValue first, MarkedNumber next) {
    return first.value().equals(next.encoded())
        ? new Outcome(true, next.number(), first.modRevision(), Optional.empty())
        : found(read());
  }

  /**
   * A number and the mark of the change that made it, as text: {@code 42 9f0c...-...}.
   *
   * @param number the number
   * @param mark which change it was; empty if the number was put by hand, or by a restore
   */
  record MarkedNumber(long number, String mark) {
    static final MarkedNumber ABSENT = new MarkedNumber(0, "");

    Bytes encoded() {
      return Bytes.utf8(mark.isEmpty() ? Long.toString(number) : number + " " + mark);
    }

    /** Parses an entry; throws if it does not hold a number. */
    static MarkedNumber of(KeyValue entry) {
      String text = entry.valueUtf8();
      int space = text.indexOf(' ');
      try {
        return space < 0
            ? new MarkedNumber(Long.parseLong(text), "")
            : new MarkedNumber(Long.parseLong(text, 0, space, 10), text.substring(space + 1));
      } catch (NumberFormatException e) {
        throw new InvalidArgumentException(
            "the value of " + entry.key(), entry.value().toString(), "must be a number");
      }
    }
  }

  String recipe() {
    return RecipeName.of(key());
  }
}
