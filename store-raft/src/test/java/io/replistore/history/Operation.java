package io.replistore.history;

import io.replistore.api.Result;

/**
 * A client request and its outcome.
 *
 * @param id unique in the history
 * @param client the sender, which has one request in flight at a time
 * @param workload the kind of client
 * @param incarnation the member that received it
 * @param call just before it was sent, in nanoseconds since the start of the run
 * @param returned when the response arrived; {@link #NEVER} if the outcome is unknown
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
  /** Later than any other time. */
  public static final long NEVER = Long.MAX_VALUE;

  /** A member from when it was opened until it was closed or killed. */
  public record Incarnation(String member, int number) {}

  /** Whether it succeeded and got a response. */
  public boolean isOk() {
    return outcome instanceof Outcome.Ok;
  }

  boolean isUnknown() {
    return outcome instanceof Outcome.Unknown;
  }

  boolean isRejectedFor(Outcome.Reason reason) {
    return outcome instanceof Outcome.Rejected rejected && rejected.reason() == reason;
  }

  /** The response, if there is one. */
  public Result result() {
    return ((Outcome.Ok) outcome).result();
  }

  /** The revision of the response. */
  public long revision() {
    return result().revision().value();
  }

  public Operation with(Outcome changed) {
    return new Operation(id, client, workload, incarnation, request, call, returned, changed);
  }

  public Operation with(Result changed) {
    return with(new Outcome.Ok(changed));
  }

  public Operation with(Request changed) {
    return new Operation(id, client, workload, incarnation, changed, call, returned, outcome);
  }

  public Operation at(long newCall, long newReturned) {
    return new Operation(id, client, workload, incarnation, request, newCall, newReturned, outcome);
  }
}
