package io.replistore.core.internal.engine.request;

import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A write on its way to the log.
 *
 * @param id the caller's own request ID, if it has one. Other members may then propose copies, so
 *     no proposer changes the ID, and the outcome may be {@link Outcome.Forgotten} or {@link
 *     Outcome.ResponseLost}
 * @param timeout the time that is left for the write
 */
public record Proposal(Command command, @Nullable RequestId id, Duration timeout) {
  /** A proposal whose request ID the log chooses. */
  public Proposal(Command command, Duration timeout) {
    this(command, null, timeout);
  }

  public Proposal withCommand(Command changed) {
    return new Proposal(changed, id, timeout);
  }

  public Proposal withTimeout(Duration left) {
    return new Proposal(command, id, left);
  }
}
