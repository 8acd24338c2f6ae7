package io.replistore.history;

/** A property that a history must satisfy. */
public enum Check {
  H("watches of all keys deliver the same events on every member"),
  K1("a revision belongs to one request, and holds each key once"),
  K2("no revision is missing"),
  K3("an operation that returned before another was called has no later revision"),
  K4("a read returns the state at its revision"),
  K5("a change has the create revision, mod revision and version that follow from those before"),
  K6("a put or delete returns the previous entries"),
  K7("acknowledged writes are in the log, and all members converge to the resulting state"),
  K8("each change belongs to a request that did not fail, and is applied once"),
  K9("a request that was known to be applied is in the log"),
  K10("a historical read returns the state at its revision, or the correct error"),
  K11("the compact revision increases, and never exceeds the newest revision"),
  K12("a serializable read returns a past state, and the reads of one member are monotonic"),
  T1("a transaction takes the branch that its compares select"),
  T2("a transaction has the effects of its operations, all in one revision"),
  T3("a read in a transaction sees the transaction's earlier writes"),
  T4("a put or delete in a transaction returns the previous entries"),
  T5("the invariants of the transactions hold in every state"),
  W1("a watcher receives only the events that match its request"),
  W2("a watcher receives events in order"),
  W3("a watcher receives each event once"),
  W4("a revision is never split across two signals"),
  W5("all events up to a progress notification were delivered, and progress is monotonic"),
  W6("a watcher misses no event between two signals, and receives no phantom event"),
  W7("a watcher receives events from its start revision on"),
  W8("an event has the previous entry"),
  W9("an event has the changed entry"),
  W10("a watcher ends as compacted only if its revision was compacted"),
  W11("a watcher that starts at a future revision receives no older event"),
  W12("every open watcher reaches the newest revision"),
  L1("a lease does not expire early"),
  L2("a lease expires on time in the absence of faults"),
  L3("all keys of a lease are deleted in one revision, in order"),
  L4("no key is attached to a lease that has ended"),
  L5("a key that was detached from a lease is not deleted with it"),
  O1("the lock is owned by the key that was created first"),
  O2("a lock that was acquired was owned during the call"),
  O3("fencing tokens increase"),
  O4("the tokens of guarded writes never decrease"),
  O5("the holders of a lock do not overlap in time"),
  O6("when an owner is gone, the oldest waiter acquires in time"),
  O7("the reported leader matches the election's keys, and its proclamations are stored"),
  R1("a restored store reuses no revision"),
  R2("a restored store reuses no fencing token"),
  R3("a watch that resumes on a restored store is notified that it has missed events"),
  LINEARIZABLE("the requests to each key can be put in an order that agrees with real time"),
  RUN("the run is valid: it is not empty, and its clients had no unexpected errors");

  private final String meaning;

  Check(String meaning) {
    this.meaning = meaning;
  }

  /** The property, in one sentence. */
  public String meaning() {
    return meaning;
  }
}
