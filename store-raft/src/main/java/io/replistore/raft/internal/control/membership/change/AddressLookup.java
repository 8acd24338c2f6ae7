package io.replistore.raft.internal.control.membership.change;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.raft.Discovery;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.wire.AddressForm;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Polls the application's discovery for member addresses: often without a leader, rarely with one.
 */
public final class AddressLookup {
  private static final Log log = Slf4jLog.of(AddressLookup.class);
  private static final Duration WITHOUT_LEADER = Duration.ofSeconds(5);
  private static final Duration WITH_LEADER = Duration.ofMinutes(1);
  private static final int ADDRESSES_MAX = 64;

  private final MemberContext context;
  private final Executor executor;
  private final Executor loop;

  // Only used by the control loop.
  private boolean isQuerying;
  private long requestedNanos;
  private boolean isFailing;

  /** Discovery is application code that may block, and runs on {@code executor}. */
  public AddressLookup(MemberContext context, Executor executor, Executor loop) {
    this.loop = loop;
    this.context = context;
    this.executor = executor;
    requestedNanos = context.ticker().nanos() - WITH_LEADER.toNanos();
  }

  /** A step of the control loop. */
  public void check() {
    if (context.config().discovery().isEmpty()) {
      return;
    }
    boolean hasLeader = context.leadership().view().leader() != null;
    long pause = (hasLeader ? WITH_LEADER : WITHOUT_LEADER).toNanos();
    if (context.ticker().nanos() - requestedNanos >= pause && !isQuerying) {
      isQuerying = Tasks.isTaken(executor, () -> query(context.config().discovery().get()));
    }
  }

  private void query(Discovery discovery) {
    try {
      List<String> found = discovery.find().stream().limit(ADDRESSES_MAX).toList();
      context.members().addresses().onDiscovered(found.stream().filter(this::isUsable).toList());
      loop.execute(() -> onEnd(null));
    } catch (Throwable e) {
      // An application's error must not stop the member.
      loop.execute(() -> onEnd(e));
    }
  }

  private void onEnd(@Nullable Throwable failure) {
    requestedNanos = context.ticker().nanos();
    isQuerying = false;
    if (failure != null && !isFailing) {
      log.warn(
          "member discovery failed; using the last known addresses store={} member={}",
          context.members().cluster(),
          context.members().self(),
          failure);
    }
    isFailing = failure != null;
  }

  private boolean isUsable(String address) {
    Optional<String> problem = AddressForm.problem(address);
    problem.ifPresent(reason ->
        log.warn(
            "a discovered address {} store={} member={} address={}",
            reason,
            context.members().cluster(),
            context.members().self(),
            address));
    return problem.isEmpty();
  }
}
