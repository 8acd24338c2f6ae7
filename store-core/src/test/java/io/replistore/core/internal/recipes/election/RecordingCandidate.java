package io.replistore.core.internal.recipes.election;

import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the listener calls. */
public final class RecordingCandidate implements CandidateListener {
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final List<Leadership> leaderships = new CopyOnWriteArrayList<>();

  @Override
  public void onElected(Leadership leadership) {
    leaderships.add(leadership);
    calls.add("elected");
  }

  @Override
  public void onRevoked(LossReason reason) {
    calls.add("revoked " + reason);
  }

  /** The calls, in order. */
  public List<String> calls() {
    return List.copyOf(calls);
  }

  /** Whether it is the leader, according to the calls so far. */
  public boolean leads() {
    return !calls.isEmpty() && calls.get(calls.size() - 1).equals("elected");
  }

  /** The most recently reported leadership. */
  public Leadership leadership() {
    return leaderships.get(leaderships.size() - 1);
  }
}
