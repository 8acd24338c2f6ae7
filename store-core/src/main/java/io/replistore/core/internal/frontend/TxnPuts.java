package io.replistore.core.internal.frontend;

import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.TxnRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds and changes the puts of a transaction, in both branches and at any depth. */
public final class TxnPuts {
  private TxnPuts() {}

  public static Optional<Duration> firstTtl(TxnRequest request) {
    Optional<Duration> ttl = firstTtl(request.success());
    return ttl.isPresent() ? ttl : firstTtl(request.failure());
  }

  private static Optional<Duration> firstTtl(List<Op> ops) {
    for (Op op : ops) {
      Optional<Duration> ttl =
          switch (op) {
            case Op.Put put -> put.options().ttl();
            case Op.Nested nested -> firstTtl(nested.request());
            case Op.Range _, Op.Delete _ -> Optional.empty();
          };
      if (ttl.isPresent()) {
        return ttl;
      }
    }
    return Optional.empty();
  }

  public static Stream<Op.Put> all(TxnRequest request) {
    return Stream.concat(request.success().stream(), request.failure().stream())
        .flatMap(op ->
            switch (op) {
              case Op.Put put -> Stream.of(put);
              case Op.Nested nested -> all(nested.request());
              case Op.Range _, Op.Delete _ -> Stream.empty();
            });
  }

  public static TxnRequest map(TxnRequest request, UnaryOperator<PutOptions> change) {
    return replace(request, put -> map(put, change));
  }

  public static Op.Put map(Op.Put put, UnaryOperator<PutOptions> change) {
    return new Op.Put(put.key(), put.value(), change.apply(put.options()));
  }

  static TxnRequest replace(TxnRequest request, Function<Op.Put, Op> change) {
    UnaryOperator<Op> ofOp =
        op ->
            switch (op) {
              case Op.Put put -> change.apply(put);
              case Op.Nested nested -> new Op.Nested(replace(nested.request(), change));
              case Op.Range _, Op.Delete _ -> op;
            };
    return new TxnRequest(
        request.compares(),
        request.success().stream().map(ofOp).toList(),
        request.failure().stream().map(ofOp).toList());
  }
}
