package io.replistore.raft.internal.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LearnerException;
import io.replistore.api.error.LearnerNotReadyException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseKeysOutsideException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.MembershipChangeInProgressException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotLearnerException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ErrorCodecTest {
  private static final MemberId M = MemberId.of("m");
  private static final LeaseId L = LeaseId.of(7);
  private static final Bytes K = Bytes.utf8("k");
  private static final Revision R = Revision.of(1);
  private static final Revision S = Revision.of(2);
  private static final Duration T = Duration.ofSeconds(3);

  private static Stream<Arguments> kinds() {
    return Stream.of(
        arguments("93e1e2", new CompactedException(R, S)),
        arguments("94e1e2", new FutureRevisionException(R, S)),
        arguments("9591216b", new KeyNotFoundException(K)),
        arguments("96e7", new LeaseNotFoundException(L)),
        arguments("97e7", new LeaseExistsException(L)),
        arguments("98e1e2", new NoSpaceException(1, 2)),
        arguments("9991216b", new DuplicateKeyException(K)),
        arguments("9a0178e1e2", new LimitExceededException("x", 1, 2)),
        arguments("9b", new EmptyKeyException()),
        arguments("9c91216b91216b", new InvalidRangeException(K, K)),
        arguments("9d0178e390e390", new InvalidDurationException("x", T, T)),
        arguments("9e0178e1", new OverloadedException("x", 1)),
        arguments("9f", new NoLeaderException()),
        arguments("a0e390", new DeadlineExceededException(T)),
        arguments("a101780179017a", new InvalidConfigException("x", "y", "z")),
        arguments("a2e1e2", new ResponseTooLargeException(1, 2)),
        arguments("a3e791216b5492226b00", new LeaseKeysOutsideException(L, KeyRange.single(K))),
        arguments("b8016d03683a3154", new MemberExistsException(new Member(M, "h:1", true))),
        arguments("a4", new ConditionFailedException()),
        arguments("b9016d", new MemberNotFoundException(M)),
        arguments("ba016d", new MemberRemovedException(M)),
        arguments("bb016d", new NotLearnerException(M)),
        arguments("bc016d", new LearnerException(M)),
        arguments("bd016de1e2", new LearnerNotReadyException(M, 1, 2)),
        arguments("be9291016d90", new QuorumAtRiskException(2, Set.of(M), Set.of())),
        arguments("bf016d", new MembershipChangeInProgressException(M)),
        arguments("910178", new UnavailableException("x")),
        arguments("920178", new IndeterminateException("x")));
  }

  /** Members of other releases read these bytes. */
  @ParameterizedTest
  @MethodSource("kinds")
  void write_eachKind_matchesTheFormatBytes(String hex, StoreException error) {
    HessianWriter out = new HessianWriter(16);
    ErrorCodec.write(out, error);
    byte[] written = out.toByteArray();

    assertThat(HexFormat.of().formatHex(written)).isEqualTo(hex);
    assertThat(ErrorCodec.read(new HessianReader(written)))
        .hasSameClassAs(error)
        .hasMessage(error.getMessage());
  }
}
