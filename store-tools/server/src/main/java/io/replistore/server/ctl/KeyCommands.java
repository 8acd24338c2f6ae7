package io.replistore.server.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KVGrpc.KVBlockingStub;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutResponse;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.MvccPb;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Reads, writes and watches keys. */
final class KeyCommands {
  private final Arguments arguments;
  private final PrintStream out;
  private final Endpoint endpoint;

  KeyCommands(Arguments arguments, PrintStream out, Endpoint endpoint) {
    this.arguments = arguments;
    this.out = out;
    this.endpoint = endpoint;
  }

  void run(String command) {
    switch (command) {
      case "get" -> get();
      case "del" -> delete();
      default -> watch();
    }
  }

  private KVBlockingStub keys() {
    return Timeouts.limited(KVGrpc.newBlockingStub(endpoint.channel()), arguments);
  }

  private void get() {
    ByteString key = arguments.key(1);
    RangeRequest request =
        RangeRequest.newBuilder()
            .setKey(key)
            .setRangeEnd(arguments.end(2, key))
            .setRevision(arguments.number("rev", 10))
            .setLimit(arguments.number("limit", 10))
            .setKeysOnly(arguments.isOn("keys-only"))
            .build();
    keys().range(request).getKvsList().forEach(this::print);
  }

  private void print(MvccPb.KeyValue entry) {
    if (!arguments.isOn("print-value-only")) {
      print(entry.getKey());
    }
    print(entry.getValue());
  }

  /** Prints raw bytes: a value need not be text. */
  private void print(ByteString bytes) {
    out.writeBytes(bytes.toByteArray());
    out.println();
  }

  /** As in etcdctl, the value is all of standard input unless it is an argument. */
  static PutRequest putRequest(Arguments arguments, InputStream in) {
    return PutRequest.newBuilder()
        .setKey(arguments.key(1))
        .setLease(arguments.number("lease", 16))
        .setPrevKv(arguments.isOn("prev-kv"))
        .setValue(
            arguments.has(2)
                ? ByteString.copyFrom(arguments.word(2, "the value"), UTF_8)
                : readValue(in))
        .build();
  }

  private static ByteString readValue(InputStream in) {
    try {
      ByteString value = ByteString.readFrom(in);
      if (value.isEmpty()) { // A failed command earlier in the pipeline must not erase the value.
        throw new CtlException("the value is missing; pass it as an argument or on standard input");
      }
      return value;
    } catch (IOException e) {
      throw new CtlException("cannot read the value from standard input: " + e);
    }
  }

  void put(PutRequest request) {
    PutResponse done = keys().put(request);
    out.println("OK");
    if (done.hasPrevKv()) {
      print(done.getPrevKv());
    }
  }

  private void delete() {
    ByteString key = arguments.key(1);
    out.println(
        keys()
            .deleteRange(
                DeleteRangeRequest.newBuilder()
                    .setKey(key)
                    .setRangeEnd(arguments.end(2, key))
                    .build())
            .getDeleted());
  }

  /** Runs until the process is stopped or the watch ends. */
  private void watch() {
    ByteString key = arguments.key(1);
    CompletableFuture<Void> end = new CompletableFuture<>();
    WatchGrpc.newStub(endpoint.channel())
        .watch(new Printer(end))
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(
                    WatchCreateRequest.newBuilder()
                        .setKey(key)
                        .setRangeEnd(arguments.end(2, key))
                        .setStartRevision(arguments.number("rev", 10))
                        .setPrevKv(arguments.isOn("prev-kv")))
                .build());
    try {
      end.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }

  private final class Printer implements StreamObserver<WatchResponse> {
    private final CompletableFuture<Void> end;

    Printer(CompletableFuture<Void> end) {
      this.end = end;
    }

    @Override
    public void onNext(WatchResponse response) {
      for (MvccPb.Event event : response.getEventsList()) {
        out.println(event.getType());
        if (event.hasPrevKv()) {
          print(event.getPrevKv());
        }
        print(event.getKv());
      }
      if (response.getCanceled()) {
        end.completeExceptionally(
            new CtlException(
                response.getCompactRevision() > 0
                    ? "the revision is compacted; the oldest is " + response.getCompactRevision()
                    : "the watch was canceled: " + response.getCancelReason()));
      }
    }

    @Override
    public void onError(Throwable failure) {
      end.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      end.complete(null);
    }
  }
}
