package io.replistore.simulation;

import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.apply.StateMachine;
import io.replistore.core.internal.store.command.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A state machine that deviates from the log. */
class MachineFault implements StateMachine {
  private final StateMachine machine;

  MachineFault(StateMachine machine) {
    this.machine = machine;
  }

  static Sabotage of(UnaryOperator<StateMachine> fault) {
    return new Sabotage() {
      @Override
      StateMachine onStart(StateMachine machine) {
        return fault.apply(machine);
      }
    };
  }

  /** Silently applies the last entry of each batch twice. */
  static Sabotage applyingTwice() {
    return of(machine ->
        new MachineFault(machine) {
          @Override
          public List<Outcome> apply(List<LogEntry> entries) {
            List<Outcome> outcomes = super.apply(entries);
            super.apply(entries.subList(entries.size() - 1, entries.size()));
            return outcomes;
          }
        });
  }

  /** After a crash, skips the first entry whose outcome it still remembers. */
  static Sabotage skippingAtReplay() {
    Map<Long, Outcome> known = new HashMap<>();
    return of(machine ->
        new MachineFault(machine) {
          private boolean isFirst = true;

          @Override
          public List<Outcome> apply(List<LogEntry> entries) {
            Outcome before = isFirst ? known.get(entries.get(0).index()) : null;
            isFirst = false;
            List<Outcome> outcomes = new ArrayList<>();
            if (before != null) {
              skip(entries.get(0).index(), entries.get(0).term());
              outcomes.add(before);
            }
            List<LogEntry> rest = entries.subList(outcomes.size(), entries.size());
            outcomes.addAll(rest.isEmpty() ? List.of() : super.apply(rest));
            for (int i = 0; i < entries.size(); i++) {
              known.put(entries.get(i).index(), outcomes.get(i));
            }
            return outcomes;
          }
        });
  }

  /** Chooses lease TTLs by itself. */
  static Sabotage choosingByItself() {
    return of(machine ->
        new MachineFault(machine) {
          @Override
          public List<Outcome> apply(List<LogEntry> entries) {
            return super.apply(entries.stream().map(MachineFault::withOwnTime).toList());
          }
        });
  }

  private static LogEntry withOwnTime(LogEntry entry) {
    return entry.command() instanceof Command.LeaseGrant grant
        ? new LogEntry(
            entry.index(),
            entry.term(),
            new Command.LeaseGrant(
                grant.id(), grant.ttlMillis() + entry.index() % 2, 0, grant.isOfSession()),
            entry.requestId(),
            entry.awaited(),
            entry.timeNanos())
        : entry;
  }

  @Override
  public long appliedIndex() {
    return machine.appliedIndex();
  }

  @Override
  public long appliedTerm() {
    return machine.appliedTerm();
  }

  @Override
  public List<Outcome> apply(List<LogEntry> entries) {
    return machine.apply(entries);
  }

  @Override
  public void skip(long index, long term) {
    machine.skip(index, term);
  }

  @Override
  public void flush() {
    machine.flush();
  }

  @Override
  public void saveSnapshot(Path directory) {
    machine.saveSnapshot(directory);
  }

  @Override
  public void loadSnapshot(Path directory) {
    machine.loadSnapshot(directory);
  }
}
