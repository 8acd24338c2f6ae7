package io.replistore.api.coordination;

/** The work of a {@link LeaderWorker}. */
@FunctionalInterface
public interface LeaderHandler {
  /**
   * Does the leader's work until the thread is interrupted. The leadership is held until this
   * method returns or throws, unless it is lost earlier, so guard each write with {@link
   * Leadership#guard}. To pass the leadership on, return from this method. {@link
   * Leadership#resign} would let the next leader start while this method is still running.
   */
  void lead(Leadership leadership) throws Exception;
}
