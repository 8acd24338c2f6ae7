package io.replistore.core.internal.recipes.topic;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.error.UndecodableException.Part;
import io.replistore.api.kv.GetResult;
import io.replistore.core.internal.recipes.runtime.KeyReads;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot of the messages that a topic retains from a given revision on. The keys are held in
 * memory; the values are read in pieces. Not thread-safe.
 */
final class RetainedMessages {
  private final KeyReads reads;
  private final Revision at;
  private final Revision trimmed;
  private final Deque<Position> left;

  private RetainedMessages(
      ReplicatedStore store, Revision at, Revision trimmed, Deque<Position> left) {
    this.reads = new KeyReads(store::txn, o -> o.atRevision(at));
    this.at = at;
    this.trimmed = trimmed;
    this.left = left;
  }

  /**
   * Lists the messages at or after {@code from}.
   *
   * @throws CompactedException if the store is compacted while this reads
   */
  static RetainedMessages find(ReplicatedStore store, TopicKeys keys, Revision from) {
    GetResult mark = store.kv().get(keys.trimmed(), o -> o.serializable());
    Revision at = mark.revision();
    Revision trimmed = mark.find().map(RetainedMessages::decode).orElse(Revision.ZERO);
    Deque<Position> left =
        store.kv().stream(
                keys.messages(),
                o -> o.serializable().atRevision(at).minCreateRevision(from).keysOnly())
            .map(entry -> new Position(entry.createRevision(), entry.key()))
            .filter(position -> position.revision().isAfter(trimmed))
            .sorted(Comparator.comparing(Position::revision).thenComparing(Position::key))
            .collect(Collectors.toCollection(ArrayDeque::new));
    return new RetainedMessages(store, at, trimmed, left);
  }

  private static Revision decode(KeyValue mark) {
    try {
      return Revision.of(Codec.int64().decode(mark.value()));
    } catch (RuntimeException e) {
      throw new UndecodableException(mark.key(), Part.VALUE, e);
    }
  }

  /** The revision of the last removed message; zero if none was removed. */
  Revision trimmed() {
    return trimmed;
  }

  boolean isTrimmed() {
    return !trimmed.equals(Revision.ZERO);
  }

  /** The revision at which the messages were listed. */
  Revision at() {
    return at;
  }

  /** The revision of the newest message before {@code end}, whether retained or removed. */
  Optional<Revision> newestBefore(Revision end) {
    return Stream.concat(Stream.of(trimmed), left.stream().map(Position::revision))
        .filter(revision -> revision.isAfter(Revision.ZERO) && revision.isBefore(end))
        .max(Comparator.naturalOrder());
  }

  boolean isEmpty() {
    return left.isEmpty();
  }

  /**
   * Takes as many messages as one request reads, which limits the memory for their values. It never
   * splits a revision.
   *
   * @throws CompactedException if the snapshot's revision was compacted
   */
  List<KeyValue> next() {
    List<Position> taken = new ArrayList<>();
    while (!left.isEmpty()
        && (taken.size() < reads.batchSize()
            || left.getFirst().revision().equals(taken.getLast().revision()))) {
      taken.add(left.removeFirst());
    }
    return reads.read(taken, Position::key, (_, message) -> message);
  }

  /**
   * The position of a message in its topic, and its key. The messages of one revision have one
   * publisher, so their key order is their sequence order.
   */
  private record Position(Revision revision, Bytes key) {}
}
