package io.replistore.raft.fault;

import com.fasterxml.jackson.databind.JsonNode;
import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.UnavailableException;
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
import io.replistore.api.maintenance.StoreHash;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.history.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the responses and signals that {@link FaultDriver} prints. */
final class ResponseParser {
  private final MemberId member;

  ResponseParser(String member) {
    this.member = MemberId.of(member);
  }

  /** Returns the result, or throws an exception of the class that the store threw. */
  Result result(Request request, JsonNode line) {
    if (line.has("error")) {
      throw exception(line);
    }
    Header header = header(line);
    if (request instanceof Request.Kv) {
      return opResult(header, line);
    }
    if (request instanceof Request.Stream stream) {
      RangeResult range = (RangeResult) opResult(header, line);
      Revision revision = stream.range().options().read().atRevision().orElseThrow();
      return new RangeResult(
          new Header(member, revision, header.term()), range.keyValues(), false, range.count());
    }
    if (request instanceof Request.Compact) {
      return new CompactResult(header);
    }
    if (request instanceof Request.Grant) {
      return new Lease(header, LeaseId.of(line.get("lease").asLong()), millis(line, "ttl"));
    }
    if (request instanceof Request.KeepAlive keepAlive) {
      return new Lease(header, keepAlive.lease(), millis(line, "ttl"));
    }
    if (request instanceof Request.TimeToLive timeToLive) {
      List<Bytes> keys = new ArrayList<>();
      line.path("keys").forEach(key -> keys.add(Wire.bytes(key)));
      return new LeaseStatus(
          header, timeToLive.lease(), millis(line, "granted"), millis(line, "ttl"), keys);
    }
    return new LeaseRevoked(header, ((Request.Revoke) request).lease());
  }

  private static Duration millis(JsonNode line, String field) {
    return Duration.ofMillis(line.get(field).asLong());
  }

  private static RuntimeException exception(JsonNode line) {
    String text = line.get("msg").asText();
    String type = line.get("type").asText();
    if (line.get("error").asText().equals("unknown")) {
      return type.equals(IndeterminateException.class.getSimpleName())
          ? new IndeterminateException(text)
          : new IllegalStateException(text);
    }
    return switch (type) {
      case "compacted" -> new CompactedException(Revision.ZERO, Revision.ZERO);
      case "future" -> new FutureRevisionException(Revision.ZERO, Revision.ZERO);
      case "lease_not_found" -> new LeaseNotFoundException(LeaseId.NONE);
      default -> new UnavailableException(text);
    };
  }

  Header header(JsonNode line) {
    return new Header(
        member, Revision.of(line.get("rev").asLong()), new Term(line.get("term").asLong()));
  }

  StoreHash hash(JsonNode line, long at) {
    long compacted = line.get("compact").asLong();
    return new StoreHash(
        header(line),
        Revision.of(at),
        compacted == 0 ? Optional.empty() : Optional.of(Revision.of(compacted)),
        line.get("hash").asLong());
  }

  private static OpResult opResult(Header header, JsonNode line) {
    if (line.has("kvs")) {
      return new RangeResult(
          header,
          entries(line.get("kvs")),
          line.get("more").asBoolean(),
          line.get("count").asLong());
    }
    if (line.has("deleted")) {
      return new DeleteResult(header, line.get("deleted").asLong(), entries(line.get("prevs")));
    }
    if (line.has("succeeded")) {
      List<OpResult> results = new ArrayList<>();
      line.get("responses").forEach(each -> results.add(opResult(header, each)));
      return new TxnResult(header, line.get("succeeded").asBoolean(), results);
    }
    return new PutResult(header, line.get("prev").isNull() ? null : entry(line.get("prev")));
  }

  private static List<KeyValue> entries(JsonNode lines) {
    List<KeyValue> entries = new ArrayList<>();
    lines.forEach(line -> entries.add(entry(line)));
    return entries;
  }

  private static KeyValue entry(JsonNode line) {
    return new KeyValue(
        Wire.bytes(line.get("k")),
        Wire.bytes(line.get("v")),
        Revision.of(line.get("c").asLong()),
        Revision.of(line.get("m").asLong()),
        line.get("ver").asLong(),
        LeaseId.of(line.get("l").asLong()));
  }

  WatchSignal signal(JsonNode line) {
    if (line.has("events")) {
      List<Event> events = new ArrayList<>();
      line.get("events").forEach(event -> events.add(event(event)));
      return new WatchSignal.Events(events, Revision.of(line.get("rev").asLong()));
    }
    if (line.has("progress")) {
      return new WatchSignal.Progress(Revision.of(line.get("progress").asLong()));
    }
    long compacted = line.get("compact").asLong();
    return compacted == 0
        ? new WatchSignal.Closed(null)
        : new WatchSignal.Compacted(Revision.ZERO, Revision.of(compacted));
  }

  private static Event event(JsonNode line) {
    KeyValue before = line.get("prev").isNull() ? null : entry(line.get("prev"));
    Event.Previous what = Event.Previous.valueOf(line.get("was").asText());
    return new Event(
        line.get("t").asText().equals("p") ? Event.Type.PUT : Event.Type.DELETE,
        entry(line.get("kv")),
        what,
        before);
  }
}
