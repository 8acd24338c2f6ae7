package io.replistore.jackson;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.error.StoreException;
import io.replistore.api.lease.LeaseId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The JSON representation of a store type, for both versions of Jackson.
 *
 * @param type the class; subclasses have the same representation
 * @param toJson converts a value to a string, a number or a map
 * @param ofText parses a value from the string or the number; null if the type is only serialized
 */
record JsonForm<T>(
    Class<T> type, Function<T, Object> toJson, @Nullable Function<String, T> ofText) {
  /** All types whose default serialization would be surprising or incomplete. */
  static final List<JsonForm<?>> ALL =
      List.of(
          new JsonForm<>(Bytes.class, JsonText::of, JsonText::toBytes),
          new JsonForm<>(MemberId.class, MemberId::name, MemberId::of),
          new JsonForm<>(Revision.class, Revision::value, t -> Revision.of(Long.parseLong(t))),
          new JsonForm<>(Term.class, Term::value, t -> new Term(Long.parseLong(t))),
          // Not a number: JavaScript would round it.
          new JsonForm<>(
              LeaseId.class, LeaseId::toString, t -> LeaseId.of(Long.parseUnsignedLong(t, 16))),
          new JsonForm<>(
              FencingToken.class, FencingToken::value, t -> new FencingToken(Long.parseLong(t))),
          new JsonForm<>(KeyRange.class, JsonForm::ends, null),
          new JsonForm<>(StoreException.class, StoreException::describe, null));

  private static Map<String, @Nullable Object> ends(KeyRange range) {
    Map<String, @Nullable Object> ends = new LinkedHashMap<>();
    ends.put("start", range.start());
    ends.put("endExclusive", range.endExclusive());
    return ends;
  }

  /** The value as a JSON property name. */
  String toName(T value) {
    return String.valueOf(toJson.apply(value));
  }
}
