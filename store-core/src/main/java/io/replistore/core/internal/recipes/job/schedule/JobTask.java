package io.replistore.core.internal.recipes.job.schedule;

/** The application's side of a scheduled job. */
public interface JobTask {
  /**
   * Has {@link DueRun#execute} called, on this thread or later on another one.
   *
   * @return false if that call will not be made
   */
  boolean call(DueRun run);
}
