package io.replistore.core.internal.frontend.scope;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.admin.Usage;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.ViewChange;
import io.replistore.api.watch.Event;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Translates between the keys that a namespace's user sees and the whole keys in the store, which
 * include the prefix.
 *
 * <p>Both have the same order, so every range in the namespace is also a range of whole keys.
 */
final class KeyPrefix {
  /** The identity translation, for a scope that contains all keys. */
  static final KeyPrefix NONE = new KeyPrefix(Bytes.empty(), null);

  private final Bytes prefix;

  /** The lowest whole key above the namespace; null if there is none, after a prefix of 0xff. */
  private final @Nullable Bytes end;

  KeyPrefix(Bytes prefix) {
    if (prefix.isEmpty()) {
      throw new InvalidArgumentException("prefix", "", "must have at least 1 byte");
    }
    this.prefix = prefix;
    this.end = KeyRange.prefix(prefix).endExclusive();
  }

  private KeyPrefix(Bytes prefix, @Nullable Bytes end) {
    this.prefix = prefix;
    this.end = end;
  }

  int length() {
    return prefix.length();
  }

  boolean isNone() {
    return prefix.isEmpty();
  }

  /** The prefix of a namespace inside this one. */
  KeyPrefix inner(Bytes more) {
    return new KeyPrefix(more.isEmpty() ? more : prefix.concat(more));
  }

  /**
   * The whole key of {@code key}.
   *
   * @throws EmptyKeyException if {@code key} is empty, because the prefix alone is not a key of the
   *     namespace
   */
  Bytes whole(Bytes key) {
    if (isNone()) {
      return key;
    }
    if (key.isEmpty()) {
      throw new EmptyKeyException();
    }
    return prefix.concat(key);
  }

  /** The prefix followed by {@code key}, which may be empty; used for the bounds of ranges. */
  Bytes place(Bytes key) {
    return prefix.concat(key);
  }

  /**
   * The range of whole keys for {@code range}. A range without an end ends where the namespace
   * ends.
   */
  KeyRange whole(KeyRange range) {
    if (isNone()) {
      return range;
    }
    if (range.isEmpty()) {
      return KeyRange.none();
    }
    Bytes start = prefix.concat(range.start());
    Bytes given = range.endExclusive();
    Bytes last = given == null ? end : prefix.concat(given);
    return last == null ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, last);
  }

  List<KeyRange> whole(List<KeyRange> ranges) {
    return ranges.stream().map(this::whole).toList();
  }

  /** Whether {@code whole} is the whole key of a key in the namespace. */
  boolean isInside(Bytes whole) {
    return whole.length() > prefix.length() && whole.startsWith(prefix);
  }

  /** Strips the prefix from {@code whole}. */
  Bytes own(Bytes whole) {
    if (!isInside(whole)) {
      throw new IllegalStateException("the key is outside the namespace");
    }
    return whole.slice(prefix.length(), whole.length());
  }

  KeyValue own(KeyValue whole) {
    if (isNone()) {
      return whole;
    }
    return new KeyValue(
        own(whole.key()),
        whole.value(),
        whole.createRevision(),
        whole.modRevision(),
        whole.version(),
        whole.lease());
  }

  @Nullable KeyValue ownOrNull(@Nullable KeyValue whole) {
    return whole == null ? null : own(whole);
  }

  List<KeyValue> own(List<KeyValue> wholes) {
    return wholes.stream().map(this::own).toList();
  }

  Usage own(Usage whole) {
    return new Usage(
        own(whole.total()), whole.parts().stream().map(this::own).toList(), whole.isExact());
  }

  private Usage.Part own(Usage.Part whole) {
    return new Usage.Part(
        whole.prefix().slice(length(), whole.prefix().length()),
        whole.keys(),
        whole.currentBytes(),
        whole.historyBytes());
  }

  Event own(Event event) {
    return new Event(
        event.type(), own(event.keyValue()), event.previous(), ownOrNull(event.previousKeyValue()));
  }

  ViewChange own(ViewChange change) {
    return switch (change) {
      case ViewChange.Added(var now) -> new ViewChange.Added(own(now));
      case ViewChange.Changed(var before, var now) -> new ViewChange.Changed(own(before), own(now));
      case ViewChange.Removed(var before) -> new ViewChange.Removed(own(before));
    };
  }

  /**
   * Converts the key in {@code failure}, if it has one, to the key of the namespace. A key outside,
   * which only a recipe's operation can name, stays whole.
   */
  StoreException own(StoreException failure) {
    if (failure instanceof KeyNotFoundException missing) {
      return new KeyNotFoundException(own(missing.key()));
    } else if (failure instanceof DuplicateKeyException duplicate && isInside(duplicate.key())) {
      return new DuplicateKeyException(own(duplicate.key()));
    }
    return failure;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof KeyPrefix that && prefix.equals(that.prefix);
  }

  @Override
  public int hashCode() {
    return prefix.hashCode();
  }

  @Override
  public String toString() {
    return prefix.toString();
  }
}
