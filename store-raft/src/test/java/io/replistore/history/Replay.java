package io.replistore.history;

import java.util.List;

/** Replays the log from the origin. */
final class Replay {
  private Replay() {}

  /** The state after the last revision. */
  static State run(ChangeLog log, List<RevisionVisitor> visitors) {
    State state = new State(log.origin().entries());
    for (long revision = log.origin().revision(); revision <= log.newest(); revision++) {
      Change change = log.at(revision);
      // The origin already contains the change of its own revision.
      if (change != null && revision > log.origin().revision()) {
        visitors.forEach(visitor -> visitor.beforeChange(change, state));
        change.events().forEach(state::apply);
      }
      for (RevisionVisitor visitor : visitors) {
        visitor.afterRevision(revision, state);
      }
    }
    return state;
  }
}
