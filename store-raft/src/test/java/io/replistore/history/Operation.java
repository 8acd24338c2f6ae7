package io.replistore.history;

import io.replistore.api.Result;

/**
 * A request of a client, and what came of it.
 *
 * @param id unique in the history
 * @param client who asked; it waits for each answer before it asks again
 * @param workload what kind of client that is
 * @param incarnation which opening of which member was asked
 * @param call when it was asked, in nanoseconds since the beginning, before it was sent
 * @param returned when the answer was there; {@link #NEVER} if it is unknown
 */
public record Operation(
    long id,
    String client,
    String workload,
    Incarnation incarnation,
    Request request,
    long call,
    long returned,
    Outcome outcome) {
  /** After everything else. */
  public static final long NEVER = Long.MAX_VALUE;

  /** A member from when it was opened until it was closed or killed. */
  public record Incarnation(String member, int number) {}

  /** Whether it was carried out, and answered. */
  public boolean isOk() {
    return outcome instanceof Outcome.Ok;
  }

  boolean isUnknown() {
    return outcome instanceof Outcome.Unknown;
  }

  boolean isRejectedFor(Outcome.Reason reason) {
    return outcome instanceof Outcome.Rejected rejected && rejected.reason() == reason;
  }

  /** The answer, if there is one. */
  public Result result() {
    return ((Outcome.Ok) outcome).result();
  }

  /** The revision of the answer. */
  public long revision() {
    return result().revision().value();
  }

  /** The same operation with another outcome. */
  public Operation with(Outcome changed) {
    return new Operation(id, client, workload, incarnation, request, call, returned, changed);
  }

  /** The same operation with another answer. */
  public Operation with(Result changed) {
    return with(new Outcome.Ok(changed));
  }

  /** The same operation with another request. */
  public Operation with(Request changed) {
    return new Operation(id, client, workload, incarnation, changed, call, returned, outcome);
  }

  /** The same operation at another time. */
  public Operation at(long newCall, long newReturned) {
    return new Operation(id, client, workload, incarnation, request, newCall, newReturned, outcome);
  }
}
