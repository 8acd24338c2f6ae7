package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.KeyRange;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.recipes.session.RecipeKind;

/** An election or a partition group. The jobs of one scope have the same owners. */
public record JobScope(JobKind kind, String name, int count) {
  public static JobScope election(String name) {
    return new JobScope(JobKind.LEADER, name, 1);
  }

  public static JobScope group(String name, int count) {
    return new JobScope(JobKind.PARTITIONS, name, count);
  }

  /** Contains one key for each instance that has joined. */
  public KeyRange candidates() {
    return switch (kind) {
      case LEADER -> RecipeKind.ELECTION.keys(name).all();
      case PARTITIONS -> RecipeKind.PARTITIONS.keys(name).inner("members").all();
    };
  }

  /** Contains a key for each hold, created at its token. A candidate's key becomes its hold. */
  public KeyRange holds() {
    return switch (kind) {
      case LEADER -> candidates();
      case PARTITIONS -> RecipeKind.PARTITIONS.keys(name).inner("owners").all();
    };
  }

  /** The group with the name of this election, or the reverse. Only its keys are meaningful. */
  public JobScope ofOtherKind() {
    return kind == JobKind.LEADER ? group(name, 1) : election(name);
  }

  /** As a field of a log line. */
  @Override
  public String toString() {
    return kind.noun() + "=" + MessageText.line(name, 300);
  }
}
