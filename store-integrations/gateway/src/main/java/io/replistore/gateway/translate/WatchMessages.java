package io.replistore.gateway.translate;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.gateway.shaded.etcd.MvccPb;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest.FilterType;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;

/** Watch requests and events. */
public final class WatchMessages {
  private static final ByteString LOWEST_KEY = ByteString.copyFrom(new byte[1]);

  private WatchMessages() {}

  /** The keys to watch; without a key, from the lowest one on. */
  public static KeyRange range(WatchCreateRequest request) {
    ByteString key = request.getKey().isEmpty() ? LOWEST_KEY : request.getKey();
    return Wire.range(key, request.getRangeEnd());
  }

  /** The event filters, and whether events include the previous entry. */
  public static WatchOptions options(WatchCreateRequest request, WatchOptions defaults) {
    WatchOptions options = defaults;
    if (request.getFiltersList().contains(FilterType.NOPUT)) {
      options = options.withoutPuts();
    }
    if (request.getFiltersList().contains(FilterType.NODELETE)) {
      options = options.withoutDeletes();
    }
    return request.getPrevKv() ? options.withPrevious() : options;
  }

  /** The cancel reason; clients compare it with Go's formatting of the error. */
  public static String reason(StatusRuntimeException rejection) {
    Status status = rejection.getStatus();
    return "rpc error: code = "
        + GrpcCodeNames.of(status.getCode())
        + " desc = "
        + status.getDescription();
  }

  /** One change. */
  public static MvccPb.Event event(Event event) {
    MvccPb.Event.Builder message = MvccPb.Event.newBuilder();
    if (event.type() == Event.Type.DELETE) {
      message.setType(MvccPb.Event.EventType.DELETE);
    }
    message.setKv(Wire.keyValue(event.keyValue()));
    KeyValue previous = event.previousKeyValue();
    if (previous != null) {
      message.setPrevKv(Wire.keyValue(previous));
    }
    return message.build();
  }
}
