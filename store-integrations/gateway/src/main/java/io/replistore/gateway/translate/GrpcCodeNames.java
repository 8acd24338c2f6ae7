package io.replistore.gateway.translate;

import io.replistore.gateway.shaded.grpc.Status;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The Go names of status codes, which dashboards query. */
public final class GrpcCodeNames {
  private GrpcCodeNames() {}

  /** {@code OutOfRange} for {@code OUT_OF_RANGE}. */
  public static String of(Status.Code code) {
    return switch (code) {
      case OK -> "OK";
      case CANCELLED -> "Canceled";
      default ->
          Arrays.stream(code.name().split("_"))
              .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
              .collect(Collectors.joining());
    };
  }
}
