package io.replistore.spring.internal.jobs.ownership;

/** What decides where a job runs. An election is treated as a group with one partition. */
public enum JobKind {
  LEADER("@OnLeader", "election"),
  PARTITIONS("@OnPartitions", "group");

  private final String annotation;
  private final String noun;

  JobKind(String annotation, String noun) {
    this.annotation = annotation;
    this.noun = noun;
  }

  public String annotation() {
    return annotation;
  }

  /** What its name refers to, in messages and in the endpoint. */
  public String noun() {
    return noun;
  }
}
