package io.replistore.raft.internal.common.wire;

import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.Result;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.common.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Encodes the outcome of a command, which the leader sends to the member that has forwarded the
 * command.
 */
public final class OutcomeCodec {
  private static final int FORMAT = 1;

  private static final int REJECTED = 0;
  private static final int PUT = 1;
  private static final int DELETE = 2;
  private static final int RANGE = 3;
  private static final int TXN = 4;
  private static final int COMPACT = 5;
  private static final int LEASE = 6;
  private static final int LEASE_REVOKED = 7;
  private static final int LEASE_STATUS = 8;
  private static final int ACKNOWLEDGED = 9;
  private static final int RESPONSE_LOST = 10;
  private static final int FORGOTTEN = 11;

  private OutcomeCodec() {}

  public static byte[] encode(Outcome outcome) {
    HessianWriter out = new HessianWriter(128);
    out.putInt(FORMAT);
    switch (outcome) {
      case Outcome.Done(var result) -> writeResult(out, result);
      case Outcome.Rejected(var reason) -> ErrorCodec.write(out.putInt(REJECTED), reason);
      case Outcome.ResponseLost(var header) -> writeHeader(out.putInt(RESPONSE_LOST), header);
      case Outcome.Forgotten(long index) -> out.putInt(FORGOTTEN).putLong(index);
    }
    return out.toByteArray();
  }

  /** Reads an outcome. */
  public static Outcome decode(byte[] bytes) {
    return HessianReader.decode(bytes, "outcome", FORMAT, OutcomeCodec::read);
  }

  private static Outcome read(HessianReader in) {
    int kind = in.takeInt("outcome");
    try {
      return switch (kind) {
        case REJECTED -> new Outcome.Rejected(ErrorCodec.read(in));
        case RESPONSE_LOST -> new Outcome.ResponseLost(readHeader(in));
        case FORGOTTEN -> new Outcome.Forgotten(in.takeNonNegative("count"));
        default -> new Outcome.Done(readResult(in, kind, 1));
      };
    } catch (StoreException | IllegalArgumentException | ArithmeticException e) {
      // A decoded value is not valid for its type.
      throw HessianReader.malformed("outcome", e);
    }
  }

  private static void writeResult(HessianWriter out, Result result) {
    switch (result) {
      case OpResult operation -> writeOpResult(out, operation);
      case CompactResult(var header) -> writeHeader(out.putInt(COMPACT), header);
      case Outcome.Acknowledged(var header) -> writeHeader(out.putInt(ACKNOWLEDGED), header);
      case Lease lease -> {
        writeHeader(out.putInt(LEASE), lease.header());
        out.putLong(lease.id().value());
        out.putDuration(lease.ttl());
      }
      case LeaseRevoked revoked -> {
        writeHeader(out.putInt(LEASE_REVOKED), revoked.header());
        out.putLong(revoked.id().value());
      }
      case LeaseStatus status -> {
        writeHeader(out.putInt(LEASE_STATUS), status.header());
        out.putLong(status.id().value());
        out.putDuration(status.granted());
        out.putDuration(status.remaining());
        out.putAll(status.keys(), out::putBytes);
      }
      default -> throw new AssertionError(result); // Result is not sealed.
    }
  }

  private static void writeOpResult(HessianWriter out, OpResult result) {
    switch (result) {
      case PutResult put -> {
        writeHeader(out.putInt(PUT), put.header());
        out.putOptional(Optional.ofNullable(put.previous()), entry -> write(out, entry));
      }
      case DeleteResult delete -> {
        writeHeader(out.putInt(DELETE), delete.header());
        out.putLong(delete.deleted());
        out.putAll(delete.previous(), entry -> write(out, entry));
      }
      case RangeResult range -> {
        writeHeader(out.putInt(RANGE), range.header());
        out.putAll(range.keyValues(), entry -> write(out, entry));
        out.putBoolean(range.more()).putLong(range.count());
      }
      case TxnResult txn -> {
        writeHeader(out.putInt(TXN), txn.header());
        out.putBoolean(txn.succeeded()).putAll(txn.results(), each -> writeOpResult(out, each));
      }
    }
  }

  private static Result readResult(HessianReader in, int kind, int depth) {
    Header header = readHeader(in);
    return switch (kind) {
      case PUT -> new PutResult(header, in.takeBoolean("previous") ? readOne(in) : null);
      case DELETE -> new DeleteResult(header, in.takeNonNegative("count"), readAll(in));
      case RANGE ->
          new RangeResult(header, readAll(in), in.takeBoolean("more"), in.takeNonNegative("count"));
      case TXN -> new TxnResult(header, in.takeBoolean("succeeded"), readResults(in, depth));
      case COMPACT -> new CompactResult(header);
      case LEASE -> new Lease(header, readLease(in), in.takeDuration());
      case LEASE_REVOKED -> new LeaseRevoked(header, readLease(in));
      case LEASE_STATUS ->
          new LeaseStatus(
              header,
              readLease(in),
              in.takeDuration(),
              in.takeDuration(),
              in.takeList("keys", () -> in.takeBytes("key")));
      case ACKNOWLEDGED -> new Outcome.Acknowledged(header);
      default -> throw HessianReader.malformed("outcome");
    };
  }

  private static List<OpResult> readResults(HessianReader in, int depth) {
    if (depth > OpCodec.DEPTH_MAX) {
      throw HessianReader.malformed("transaction depth");
    }
    int count = in.takeCount("results");
    List<OpResult> results = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      if (!(readResult(in, in.takeInt("result"), depth + 1) instanceof OpResult result)) {
        throw HessianReader.malformed("result");
      }
      results.add(result);
    }
    return results;
  }

  private static void writeHeader(HessianWriter out, Header header) {
    out.putId(header.member());
    out.putLong(header.revision().value()).putLong(header.term().value());
  }

  private static Header readHeader(HessianReader in) {
    return new Header(
        MemberId.of(in.takeString("member")), in.takeRevision(), new Term(in.takeLong("term")));
  }

  private static List<KeyValue> readAll(HessianReader in) {
    return in.takeList("entries", () -> readOne(in));
  }

  private static void write(HessianWriter out, KeyValue entry) {
    out.putBytes(entry.key()).putBytes(entry.value());
    out.putLong(entry.createRevision().value()).putLong(entry.modRevision().value());
    out.putLong(entry.version()).putLong(entry.lease().value());
  }

  private static KeyValue readOne(HessianReader in) {
    return new KeyValue(
        in.takeBytes("key"),
        in.takeBytes("value"),
        in.takeRevision(),
        in.takeRevision(),
        in.takeNonNegative("count"),
        LeaseId.of(in.takeLong("lease")));
  }

  private static LeaseId readLease(HessianReader in) {
    return LeaseId.of(in.takeLong("lease"));
  }
}
