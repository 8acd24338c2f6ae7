package io.replistore.core.internal.recipes.job.ownership;

/** Calls a job for the leadership, or for one partition. */
public interface JobBody {
  void run(FencedRun run) throws Throwable;
}
