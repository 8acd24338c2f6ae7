package io.replistore.raft.internal.common.wire;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.CorruptionException;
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
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Encodes exceptions for messages between members: a kind and its values, but never a class name, a
 * stack trace or a cause. An exception that is not among {@link #KINDS} becomes an {@link
 * UnavailableException} or an {@link IndeterminateException}, so that the caller still knows
 * whether the request may have been applied.
 */
final class ErrorCodec {
  private static final int TEXT_CHARS_MAX = 1_024;
  private static final int UNAVAILABLE = 1;
  private static final int INDETERMINATE = 2;

  /**
   * The encoding of one exception type, which starts with its number.
   *
   * @param number never changes and is never reused
   */
  private record Kind<E extends StoreException>(
      int number,
      Class<E> type,
      BiConsumer<HessianWriter, E> values,
      Function<HessianReader, E> reader) {
    void write(HessianWriter out, StoreException error) {
      values.accept(out.putInt(number), type.cast(error));
    }
  }

  private static final List<Kind<?>> KINDS =
      List.of(
          new Kind<>(
              3,
              CompactedException.class,
              (out, e) -> out.putLong(e.requested().value()).putLong(e.compactRevision().value()),
              in -> new CompactedException(in.takeRevision(), in.takeRevision())),
          new Kind<>(
              4,
              FutureRevisionException.class,
              (out, e) -> out.putLong(e.requested().value()).putLong(e.current().value()),
              in -> new FutureRevisionException(in.takeRevision(), in.takeRevision())),
          new Kind<>(
              5,
              KeyNotFoundException.class,
              (out, e) -> out.putBytes(e.key()),
              in -> new KeyNotFoundException(in.takeBytes("key"))),
          new Kind<>(
              6,
              LeaseNotFoundException.class,
              (out, e) -> out.putLong(e.lease().value()),
              in -> new LeaseNotFoundException(LeaseId.of(in.takeLong("lease")))),
          new Kind<>(
              7,
              LeaseExistsException.class,
              (out, e) -> out.putLong(e.lease().value()),
              in -> new LeaseExistsException(LeaseId.of(in.takeLong("lease")))),
          new Kind<>(
              8,
              NoSpaceException.class,
              (out, e) -> out.putLong(e.usedBytes()).putLong(e.quotaBytes()),
              in -> new NoSpaceException(in.takeLong("used"), in.takeLong("quota"))),
          new Kind<>(
              9,
              DuplicateKeyException.class,
              (out, e) -> out.putBytes(e.key()),
              in -> new DuplicateKeyException(in.takeBytes("key"))),
          new Kind<>(
              10,
              LimitExceededException.class,
              (out, e) -> out.putString(e.limit()).putLong(e.actual()).putLong(e.maximum()),
              in ->
                  new LimitExceededException(
                      in.takeString("limit"), in.takeLong("actual"), in.takeLong("maximum"))),
          new Kind<>(11, EmptyKeyException.class, (out, e) -> {}, in -> new EmptyKeyException()),
          new Kind<>(
              12,
              InvalidRangeException.class,
              (out, e) -> out.putBytes(e.start()).putBytes(e.end()),
              in -> new InvalidRangeException(in.takeBytes("start"), in.takeBytes("end"))),
          new Kind<>(
              13,
              InvalidDurationException.class,
              (out, e) -> out.putString(e.name()).putDuration(e.actual()).putDuration(e.maximum()),
              in ->
                  new InvalidDurationException(
                      in.takeString("name"), in.takeDuration(), in.takeDuration())),
          new Kind<>(
              14,
              OverloadedException.class,
              (out, e) -> out.putString(e.limit()).putLong(e.maximum()),
              in -> new OverloadedException(in.takeString("limit"), in.takeLong("maximum"))),
          new Kind<>(15, NoLeaderException.class, (out, e) -> {}, in -> new NoLeaderException()),
          new Kind<>(
              16,
              DeadlineExceededException.class,
              (out, e) -> out.putDuration(e.timeout()),
              in -> new DeadlineExceededException(in.takeDuration())),
          new Kind<>(
              17,
              InvalidConfigException.class,
              (out, e) -> out.putString(e.option()).putString(e.value()).putString(e.reason()),
              in ->
                  new InvalidConfigException(
                      in.takeString("option"), in.takeString("value"), in.takeString("reason"))),
          new Kind<>(
              18,
              ResponseTooLargeException.class,
              (out, e) -> out.putLong(e.maximumBytes()).putLong(e.atLeastBytes()),
              in -> new ResponseTooLargeException(in.takeLong("maximum"), in.takeLong("at least"))),
          new Kind<>(
              19,
              LeaseKeysOutsideException.class,
              (out, e) -> OpCodec.writeRange(out.putLong(e.lease().value()), e.within()),
              in ->
                  new LeaseKeysOutsideException(
                      LeaseId.of(in.takeLong("lease")), OpCodec.readRange(in))),
          new Kind<>(
              20,
              ConditionFailedException.class,
              (out, e) -> {},
              in -> new ConditionFailedException()),
          new Kind<>(
              40,
              MemberExistsException.class,
              (out, e) -> out.putMember(e.existing()),
              in -> new MemberExistsException(in.takeMember())),
          ofMember(
              41, MemberNotFoundException.class, e -> e.member(), MemberNotFoundException::new),
          ofMember(42, MemberRemovedException.class, e -> e.member(), MemberRemovedException::new),
          ofMember(43, NotLearnerException.class, e -> e.member(), NotLearnerException::new),
          ofMember(44, LearnerException.class, e -> e.member(), LearnerException::new),
          new Kind<>(
              45,
              LearnerNotReadyException.class,
              (out, e) -> out.putId(e.member()).putLong(e.matchedIndex()).putLong(e.leaderIndex()),
              in ->
                  new LearnerNotReadyException(
                      in.takeId(), in.takeLong("matched index"), in.takeLong("leader index"))),
          new Kind<>(
              46,
              QuorumAtRiskException.class,
              (out, e) ->
                  out.putInt(e.quorum())
                      .putAll(new TreeSet<>(e.answering()), out::putId)
                      .putAll(new TreeSet<>(e.silent()), out::putId),
              in -> new QuorumAtRiskException(in.takeInt("quorum"), in.takeIds(), in.takeIds())),
          ofMember(
              47,
              MembershipChangeInProgressException.class,
              e -> e.member(),
              MembershipChangeInProgressException::new));

  private static final Map<Class<?>, Kind<?>> BY_TYPE =
      KINDS.stream().collect(Collectors.toMap(Kind::type, kind -> kind));
  private static final Map<Integer, Kind<?>> BY_NUMBER =
      KINDS.stream().collect(Collectors.toMap(Kind::number, kind -> kind));

  private ErrorCodec() {}

  /** A kind whose only value is a member. */
  private static <E extends StoreException> Kind<E> ofMember(
      int number, Class<E> type, Function<E, MemberId> member, Function<MemberId, E> create) {
    return new Kind<>(
        number, type, (out, e) -> out.putId(member.apply(e)), in -> create.apply(in.takeId()));
  }

  static void write(HessianWriter out, StoreException error) {
    Kind<?> kind = BY_TYPE.get(error.getClass());
    if (kind != null) {
      kind.write(out, error);
      return;
    }
    boolean unknown =
        error instanceof IndeterminateException
            || error instanceof StorageException
            || error instanceof CorruptionException;
    out.putInt(unknown ? INDETERMINATE : UNAVAILABLE).putString(text(error));
  }

  static StoreException read(HessianReader in) {
    int number = in.takeInt("failure");
    if (number == UNAVAILABLE) {
      return new UnavailableException(in.takeString("reason"));
    }
    if (number == INDETERMINATE) {
      return new IndeterminateException(in.takeString("reason"));
    }
    Kind<?> kind = BY_NUMBER.get(number);
    if (kind == null) {
      throw HessianReader.malformed("failure");
    }
    return kind.reader.apply(in);
  }

  /** Reads an exception; throws if a value is not valid for its type. */
  static StoreException readChecked(HessianReader in) {
    try {
      return read(in);
    } catch (StoreException | IllegalArgumentException | ArithmeticException e) {
      throw HessianReader.malformed("failure", e);
    }
  }

  private static String text(StoreException error) {
    String message = String.valueOf(error.getMessage());
    return message.substring(0, Math.min(message.length(), TEXT_CHARS_MAX));
  }
}
