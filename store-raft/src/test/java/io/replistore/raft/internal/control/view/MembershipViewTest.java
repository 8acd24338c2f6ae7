package io.replistore.raft.internal.control.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.common.wire.AutopilotCodec;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.control.membership.autopilot.SettingsReporter;
import io.replistore.raft.internal.control.membership.change.MemberChangeRequests;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member a leaves the cluster that b leads. */
class MembershipViewTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");

  private final LeaderTracker leadership = new LeaderTracker(A);

  /** What a reported to b: whether it is leaving. */
  private final List<Boolean> settings = new ArrayList<>();

  private final MemberContext context =
      new MemberContext(
          RaftStoreConfig.builder()
              .clusterName("c")
              .self("a", "127.0.0.1:1")
              .voters(3)
              .dataDirectory(Path.of("unused"))
              .build(),
          new Members("c", A, Map.of(A, "127.0.0.1:1", B, "127.0.0.1:2")),
          leadership,
          MemberClock.of(new ManualTicker(), Runnable::run),
          (target, kind, payload, timeout) ->
              CompletableFuture.completedFuture(response(kind, payload)),
          new Lifecycle(MemberId.of("a"), new ThreadFailures()));

  /** Set when the store of a has stopped. */
  private StoreException rejection;

  private boolean stopsOnRequest;
  private final MemberChangeRequests requests =
      new MemberChangeRequests(context, null, () -> rejection);

  private final ClusterParts parts =
      new ClusterParts(
          context,
          null,
          null,
          null,
          requests,
          null,
          new AutopilotView(context, null, new SettingsReporter(context, Runnable::run)),
          null,
          null,
          null);
  private final MembershipView membership = new MembershipView(() -> parts);

  /** For b, a remains a member until a request to forget it arrives. */
  private RpcCodec.Response response(PeerCall<?, ?> kind, byte[] payload) {
    if (kind != PeerCall.ANNOUNCE) {
      if (stopsOnRequest) {
        rejection = new StoreClosedException();
        requests.close(rejection);
      }
      return new RpcCodec.Response.Failed(new MemberNotFoundException(A));
    }
    settings.add(AutopilotCodec.decodeSettings(payload).leaves());
    return new RpcCodec.Response.Done(new RpcCodec.Payload(AutopilotCodec.encode(true)));
  }

  @BeforeEach
  void follow() {
    leadership.follow(B, 1);
  }

  @Test
  void leave_isInterrupted_staysAndReportsThatItMayBeRemoved() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> membership.leave(Duration.ofMinutes(1)))
        .isInstanceOf(IndeterminateException.class);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(settings).containsExactly(true, false);
  }

  @Test
  void leave_leaderRemovesItAtTheLastMoment_succeeds() {
    membership.leave(Duration.ZERO);

    assertThat(settings).as("it does not request readmission").containsExactly(true);
  }

  /**
   * Otherwise it would retry until the timeout and never report its settings to the next leader.
   */
  @Test
  void leave_outcomeIsUnknownAndTheStoreStops_returnsAndStays() {
    stopsOnRequest = true;

    assertThatThrownBy(() -> membership.leave(Duration.ZERO))
        .isInstanceOf(IndeterminateException.class);

    assertThat(settings).endsWith(true, false);
  }
}
