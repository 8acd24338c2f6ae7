package io.replistore.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Searches for an order of concurrent operations that a sequential model allows, following Wing and
 * Gong (Testing and Verifying Concurrent Objects, 1993), with Lowe's cache of visited
 * configurations (Testing for Linearizability, 2017). Calls and returns form a list ordered by
 * time. The search removes the first call that the model allows, together with its return, and
 * repeats. Reaching a return means that an earlier choice was wrong, and the search backtracks.
 *
 * @param <O> operations
 * @param <S> states of the model; equal states behave alike
 */
final class LinearizationSearch<O, S> {
  /** The result of a search. */
  enum Verdict {
    LINEARIZABLE,
    NOT_LINEARIZABLE,
    GAVE_UP
  }

  /** The sequential specification. */
  interface Model<O, S> {
    /** The next state, or null if the operation's response is impossible in this state. */
    S step(O operation, S state);
  }

  /** An operation, from its call to its return, which is {@link Operation#NEVER} if unknown. */
  record Timed<O>(O operation, long call, long returned) {}

  private record Tried<S>(BitSet done, S state) {}

  private record Choice<S>(Entry call, S before) {}

  /** A call or a return in the list. */
  private static final class Entry {
    final int index;
    final long time;
    final boolean isCall;
    Entry partner;
    Entry previous;
    Entry next;

    Entry(int index, long time, boolean isCall) {
      this.index = index;
      this.time = time;
      this.isCall = isCall;
    }

    void unlink() {
      previous.next = next;
      if (next != null) {
        next.previous = previous;
      }
    }

    void relink() {
      previous.next = this;
      if (next != null) {
        next.previous = this;
      }
    }
  }

  private final List<Timed<O>> operations;
  private final Model<O, S> model;
  private final long stepsMax;
  private final Entry head = new Entry(-1, 0, false);
  private final Set<Tried<S>> tried = new HashSet<>();
  private final Deque<Choice<S>> choices = new ArrayDeque<>();
  private final BitSet done = new BitSet();
  private S state;
  private int mostDone = -1;
  private O stuck;

  LinearizationSearch(List<Timed<O>> operations, Model<O, S> model, S initial, long stepsMax) {
    this.operations = operations;
    this.model = model;
    this.state = initial;
    this.stepsMax = stepsMax;
    link();
  }

  /**
   * The operation that could not be placed after the longest valid prefix; null before a search.
   */
  O stuck() {
    return stuck;
  }

  private void link() {
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < operations.size(); i++) {
      Entry call = new Entry(i, operations.get(i).call(), true);
      Entry back = new Entry(i, operations.get(i).returned(), false);
      call.partner = back;
      back.partner = call;
      entries.add(call);
      entries.add(back);
    }
    entries.sort(
        Comparator.<Entry>comparingLong(each -> each.time).thenComparing(each -> !each.isCall));
    Entry last = head;
    for (Entry entry : entries) {
      last.next = entry;
      entry.previous = last;
      last = entry;
    }
  }

  Verdict search() {
    Entry entry = head.next;
    for (long step = 0; head.next != null; step++) {
      if (step == stepsMax) {
        return Verdict.GAVE_UP;
      }
      if (entry.isCall) {
        entry = take(entry) ? head.next : entry.next;
      } else if (entry.time == Operation.NEVER) {
        // The remaining operations got no response, so they need not have taken effect.
        return Verdict.LINEARIZABLE;
      } else {
        noteStuck(entry);
        if (choices.isEmpty()) {
          return Verdict.NOT_LINEARIZABLE;
        }
        entry = undo().next;
      }
    }
    return Verdict.LINEARIZABLE;
  }

  private boolean take(Entry call) {
    S next = model.step(operations.get(call.index).operation(), state);
    if (next == null) {
      return false;
    }
    BitSet withIt = (BitSet) done.clone();
    withIt.set(call.index);
    if (!tried.add(new Tried<>(withIt, next))) {
      return false;
    }
    choices.push(new Choice<>(call, state));
    state = next;
    done.set(call.index);
    call.unlink();
    call.partner.unlink();
    return true;
  }

  private Entry undo() {
    Choice<S> choice = choices.pop();
    state = choice.before();
    done.clear(choice.call().index);
    choice.call().partner.relink();
    choice.call().relink();
    return choice.call();
  }

  private void noteStuck(Entry back) {
    if (choices.size() > mostDone) {
      mostDone = choices.size();
      stuck = operations.get(back.index).operation();
    }
  }
}
