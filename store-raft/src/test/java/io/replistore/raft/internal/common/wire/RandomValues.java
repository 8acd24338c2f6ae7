package io.replistore.raft.internal.common.wire;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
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
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Commands, outcomes and failures of every kind, from a seed. */
public final class RandomValues {
  /** How many bytes Hessian writes into each chunk but the last. */
  private static final int CHUNK_BYTES = 32 << 10;

  private final Random random;

  public RandomValues(long seed) {
    random = new Random(seed);
  }

  private Command.GrantedLease granted() {
    return new Command.GrantedLease(lease(), nonNegative());
  }

  Command command() {
    return switch (random.nextInt(14)) {
      case 12 -> new Command.LeaseRenew(list(5, this::lease), nonNegative(), random.nextBoolean());
      case 13 ->
          new Command.LeaseTick(nonNegative(), 1 + random.nextInt(1_000), 1 + nonNegative() / 2);
      case 10 ->
          new Command.Conditional(
              new WriteCondition(
                  list(3, this::compare), list(3, this::lease), list(3, this::range)),
              new Command.LeaseRevoke(lease(), range()));
      case 11 ->
          new Command.BeginMemberChange(
              random.nextLong(),
              new MemberChange.Bootstrap(
                  List.of(new MemberEntry(member(), "h:1", true)),
                  7,
                  ClusterVersion.values()[random.nextInt(2, ClusterVersion.values().length)]));
      case 8 -> new Command.BeginMemberChange(random.nextLong(), memberChange());
      case 9 -> new Command.SettleMemberChange(random.nextLong(), random.nextBoolean());
      case 0 -> new Command.Put(put(), nonNegative());
      case 1 -> new Command.Delete(delete(), 1 + nonNegative() / 2);
      case 2 -> new Command.Txn(txn(3), 1 + nonNegative() / 2, nonNegative());
      case 3 -> new Command.Compact(nonNegative());
      case 4 ->
          new Command.LeaseGrant(
              lease(), 1 + nonNegative() / 2, nonNegative(), random.nextBoolean());
      case 5 -> new Command.LeaseRevoke(lease(), range());
      case 6 -> new Command.LeaseExpire(list(5, this::granted));
      default ->
          new Command.LeaseCheckpoint(
              list(5, () -> new Command.Remaining(granted(), nonNegative())));
    };
  }

  public CommandCodec.Proposed proposed() {
    RequestId requestId =
        random.nextBoolean()
            ? null
            : new RequestId(random.nextLong(), nonNegative(), nonNegative());
    return new CommandCodec.Proposed(command(), requestId);
  }

  Outcome outcome() {
    return random.nextInt(3) == 0
        ? new Outcome.Rejected(failure())
        : switch (random.nextInt(8)) {
          case 6 -> new Outcome.ResponseLost(header());
          case 7 -> new Outcome.Forgotten(nonNegative());
          case 0 -> new Outcome.Done(new CompactResult(header()));
          case 1 -> new Outcome.Done(new Outcome.Acknowledged(header()));
          case 2 -> new Outcome.Done(new Lease(header(), lease(), duration()));
          case 3 -> new Outcome.Done(new LeaseRevoked(header(), lease()));
          case 4 ->
              new Outcome.Done(
                  new LeaseStatus(header(), lease(), duration(), duration(), list(4, this::key)));
          default -> new Outcome.Done(opResult(3));
        };
  }

  StoreException failure() {
    return switch (random.nextInt(27)) {
      case 19 -> new MemberExistsException(new Member(member(), "h:7", random.nextBoolean()));
      case 20 -> new MemberNotFoundException(member());
      case 21 -> new MemberRemovedException(member());
      case 22 -> new NotLearnerException(member());
      case 23 -> new LearnerException(member());
      case 24 -> new LearnerNotReadyException(member(), nonNegative(), nonNegative());
      case 25 ->
          new QuorumAtRiskException(random.nextInt(9), Set.copyOf(list(3, this::member)), Set.of());
      case 26 -> new MembershipChangeInProgressException(member());
      case 0 -> new CompactedException(revision(), revision());
      case 1 -> new FutureRevisionException(revision(), revision());
      case 2 -> new KeyNotFoundException(key());
      case 3 -> new LeaseNotFoundException(lease());
      case 4 -> new LeaseExistsException(lease());
      case 5 -> new NoSpaceException(nonNegative(), nonNegative());
      case 6 -> new DuplicateKeyException(key());
      case 7 -> new LimitExceededException("keyBytesMax", nonNegative(), nonNegative());
      case 8 -> new EmptyKeyException();
      case 9 -> new InvalidRangeException(key(), key());
      case 10 -> new InvalidDurationException("ttl", duration(), duration());
      case 11 -> new OverloadedException("pendingRequestsMax", nonNegative());
      case 12 -> new NoLeaderException();
      case 13 -> new DeadlineExceededException(duration());
      case 14 -> new InvalidConfigException("target", "x", "is not a voting member");
      case 15 -> new UnavailableException("text");
      case 16 -> new ResponseTooLargeException(nonNegative(), nonNegative());
      case 17 -> new LeaseKeysOutsideException(lease(), range());
      default -> new IndeterminateException("text");
    };
  }

  private OpResult opResult(int depth) {
    return switch (random.nextInt(depth == 0 ? 3 : 4)) {
      case 0 -> new PutResult(header(), random.nextBoolean() ? null : keyValue());
      case 1 -> new DeleteResult(header(), nonNegative(), list(3, this::keyValue));
      case 2 ->
          new RangeResult(header(), list(3, this::keyValue), random.nextBoolean(), nonNegative());
      default -> new TxnResult(header(), random.nextBoolean(), list(3, () -> opResult(depth - 1)));
    };
  }

  private Op op(int depth) {
    return switch (random.nextInt(depth == 0 ? 3 : 4)) {
      case 0 -> put();
      case 1 -> delete();
      case 2 -> new Op.Range(range(), rangeOptions());
      default -> new Op.Nested(txn(depth - 1));
    };
  }

  private Op.Put put() {
    PutOptions options =
        switch (random.nextInt(4)) {
          case 3 -> PutOptions.DEFAULT.ttl(Duration.ofMillis(1 + random.nextInt(100_000)));
          case 0 -> PutOptions.DEFAULT;
          case 1 -> PutOptions.DEFAULT.lease(lease());
          default -> PutOptions.DEFAULT.keepLease();
        };
    return new Op.Put(
        key(),
        random.nextInt(4) == 0 ? null : value(3000),
        random.nextBoolean() ? options.withPrevious() : options);
  }

  private Op.Delete delete() {
    return new Op.Delete(
        range(),
        random.nextBoolean() ? DeleteOptions.DEFAULT.withPrevious() : DeleteOptions.DEFAULT);
  }

  private TxnRequest txn(int depth) {
    return new TxnRequest(
        list(3, this::compare), list(3, () -> op(depth)), list(3, () -> op(depth)));
  }

  private Compare compare() {
    return random.nextBoolean()
        ? new Compare.OfNumber(
            range(),
            pick(Compare.Target.values()),
            pick(Compare.Operator.values()),
            random.nextLong())
        : new Compare.OfValue(range(), pick(Compare.Operator.values()), bytes(20));
  }

  private RangeOptions rangeOptions() {
    RangeOptions options =
        RangeOptions.DEFAULT
            .sort(new Sort(pick(Sort.Target.values()), random.nextBoolean()))
            .limit(1 + nonNegative() / 2);
    if (random.nextBoolean()) {
      options = options.atRevision(revision());
    }
    if (random.nextBoolean()) {
      options = options.minModRevision(revision()).maxCreateRevision(revision());
    }
    return random.nextBoolean() ? options.keysOnly() : options;
  }

  private KeyRange range() {
    return switch (random.nextInt(5)) {
      case 0 -> KeyRange.single(key());
      case 1 -> KeyRange.prefix(key());
      case 2 -> KeyRange.atLeast(key());
      case 3 -> KeyRange.all();
      default -> KeyRange.none();
    };
  }

  private KeyValue keyValue() {
    return new KeyValue(key(), value(200), revision(), revision(), nonNegative(), lease());
  }

  private Header header() {
    return new Header(member(), revision(), new Term(nonNegative()));
  }

  MemberId member() {
    return MemberId.of("node-" + random.nextInt(9));
  }

  MemberChange memberChange() {
    String address = "host-" + random.nextInt(9) + ":" + (1 + random.nextInt(65_534));
    return switch (random.nextInt(11)) {
      case 0 ->
          new MemberChange.Bootstrap(
              List.of(new MemberEntry(member(), address, random.nextBoolean())));
      case 1 -> new MemberChange.AddLearner(member(), address);
      case 2 -> new MemberChange.Promote(member());
      case 3 -> new MemberChange.Remove(member());
      case 4 -> new MemberChange.Relocate(new TreeMap<>(Map.of(member(), address)));
      case 5 -> new MemberChange.Demote(member());
      case 6 -> new MemberChange.Forget(member());
      case 7 -> new MemberChange.Hold(member(), random.nextBoolean());
      case 8 -> new MemberChange.Renew(member(), 2 + random.nextInt(9));
      case 9 -> new MemberChange.AddLearner(member(), address, 2 + random.nextInt(9));
      default -> new MemberChange.Move(member(), address);
    };
  }

  private Revision revision() {
    return Revision.of(nonNegative());
  }

  private LeaseId lease() {
    return LeaseId.of(random.nextLong() | 1);
  }

  private Duration duration() {
    return Duration.ofSeconds(random.nextInt(), random.nextInt(1_000_000_000));
  }

  private Bytes key() {
    return bytes(1 + random.nextInt(40));
  }

  /**
   * Usually short, but sometimes a full chunk plus a few bytes, which Hessian encodes differently.
   */
  private Bytes value(int lengthMax) {
    return random.nextInt(100) == 0
        ? bytes((1 + random.nextInt(3)) * CHUNK_BYTES + random.nextInt(20))
        : bytes(random.nextInt(lengthMax));
  }

  private Bytes bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }

  /** Small and large numbers are equally likely, because their encodings differ. */
  private long nonNegative() {
    return random.nextLong() >>> (1 + random.nextInt(62));
  }

  private <T> T pick(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private <T> List<T> list(int sizeMax, Supplier<T> element) {
    return IntStream.range(0, random.nextInt(sizeMax + 1)).mapToObj(i -> element.get()).toList();
  }
}
