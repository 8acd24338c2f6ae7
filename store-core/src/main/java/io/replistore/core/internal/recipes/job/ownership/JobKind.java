package io.replistore.core.internal.recipes.job.ownership;

/** What decides where a job runs. An election is treated as a group with one partition. */
public enum JobKind {
  LEADER("election"),
  PARTITIONS("group");

  private final String noun;

  JobKind(String noun) {
    this.noun = noun;
  }

  /** What its name refers to, in messages and in the endpoint. */
  public String noun() {
    return noun;
  }
}
