package io.replistore.history;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;

/**
 * An error that is injected into a valid history.
 *
 * @param expected the check that must detect it
 * @param also checks that may fail as well, because the error implies their violation
 */
record Mutation(String name, Check expected, Set<Check> also, Function<Histories, History> change) {

  static Mutation of(String name, Check expected, Function<Histories, History> change) {
    return new Mutation(name, expected, Set.of(), change);
  }

  /** A mutation of the log, which the checks that depend on the log detect as well. */
  Mutation inTheLog() {
    return new Mutation(name, expected, EnumSet.allOf(Check.class), change);
  }

  Mutation alsoNoticedBy(Check... checks) {
    return new Mutation(name, expected, Set.of(checks), change);
  }

  @Override
  public String toString() {
    return name;
  }
}
