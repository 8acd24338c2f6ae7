package io.replistore.raft.internal.common.context;

import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.internal.engine.request.ReadYourWrites;
import io.replistore.core.internal.engine.state.RevisionGate;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** A member context built from fakes that a test can inspect and control. */
public final class FakeContext {
  public static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

  /** The revision that this member has reached. */
  public static final long REVISION = 9;

  public final FakeCalls calls = new FakeCalls();
  public final Members members;
  public final LeaderTracker leadership;
  public final ManualTicker ticker;

  /** The applied revision, which tests advance. */
  public final RevisionGate gate;

  public FakeContext(Members members, LeaderTracker leadership, ManualTicker ticker) {
    this.members = members;
    this.leadership = leadership;
    this.ticker = ticker;
    this.gate = new RevisionGate(REVISION, ticker, 1);
  }

  /** A context with default settings. */
  public FakeContext(Members members) {
    this(members, new LeaderTracker(members.self()), new ManualTicker());
  }

  public MemberContext get() {
    return with(config -> config);
  }

  public ReadYourWrites readYourWrites() {
    return new ReadYourWrites(members.self(), gate, ticker);
  }

  /** A context with custom options. */
  public MemberContext with(UnaryOperator<RaftStoreConfig.Builder> options) {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName(members.cluster())
            .self(members.self().name(), "127.0.0.1:1")
            .dataDirectory(Path.of("unused"))
            .electionTimeout(ELECTION_TIMEOUT);
    return new MemberContext(
        options.apply(config).build(),
        members,
        leadership,
        MemberClock.of(ticker, Runnable::run),
        calls,
        new Lifecycle(members.self(), new ThreadFailures()));
  }
}
