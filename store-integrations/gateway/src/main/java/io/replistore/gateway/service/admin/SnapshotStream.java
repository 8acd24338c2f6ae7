package io.replistore.gateway.service.admin;

import io.replistore.gateway.auth.Access;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.Permit;
import io.replistore.gateway.service.Versions;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.etcd.MaintenancePb.SnapshotRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.SnapshotResponse;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Streams a backup. As in etcd, it is padded to a multiple of 512 bytes and followed by its
 * SHA-256, which clients use to detect truncation.
 */
final class SnapshotStream implements Call.Requests<SnapshotRequest> {
  private static final int BLOCK = 512;

  private final GatewayContext context;
  private final ResponseQueue<SnapshotResponse> responses;
  private final Caller caller;
  private final Backpressure space = new Backpressure();

  SnapshotStream(GatewayContext context, ResponseQueue<SnapshotResponse> responses, Caller caller) {
    this.context = context;
    this.responses = responses;
    this.caller = caller;
    responses.onFlow(space::onFlow);
  }

  @Override
  public CompletableFuture<?> next(SnapshotRequest request) {
    Permit permit = Permit.granted(context.authenticator(), caller, Access::requireRoot);
    return GatewayContext.on(
            context.backups(),
            () -> {
              send(permit);
              return true;
            })
        .exceptionally(failure -> {
          responses.fail(failure);
          return false;
        });
  }

  private void send(Permit permit) {
    Blobs blobs = new Blobs(permit);
    caller.store().maintenance().backup(blobs, options -> options);
    blobs.finish();
    responses.end();
    context.lastSnapshot().set(Instant.now());
  }

  @Override
  public void onClosed() {
    space.close();
  }

  /** Blocks the backup thread while the client reads slowly. */
  private static final class Backpressure {
    private boolean isFull;
    private boolean isClosed;

    synchronized void onFlow(boolean full) {
      isFull = full;
      notifyAll();
    }

    synchronized void close() {
      isClosed = true;
      notifyAll();
    }

    synchronized void await() throws IOException {
      try {
        while (isFull && !isClosed) {
          wait();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      }
      if (isClosed) {
        throw new IOException("the client has disconnected");
      }
    }
  }

  private final class Blobs extends OutputStream {
    private final MessageDigest digest;
    private final Permit permit;
    private long length;

    Blobs(Permit permit) {
      this.permit = permit;
      try {
        this.digest = MessageDigest.getInstance("SHA-256");
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("every JVM must provide SHA-256", e);
      }
    }

    @Override
    public void write(int single) throws IOException {
      write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
      space.await();
      confirm();
      digest.update(bytes, offset, count);
      length += count;
      // The remaining size is unknown, but it is not zero.
      blob(ByteString.copyFrom(bytes, offset, count), 1);
    }

    /** The backup's revision is fixed before its first byte, so the users are at least as new. */
    private void confirm() throws IOException {
      try {
        permit.confirm().join();
      } catch (CompletionException e) {
        responses.fail(e); // The store would report the exception below as a storage failure.
        throw new IOException("the client is no longer authorized", e);
      }
    }

    void finish() {
      byte[] padding = new byte[(int) (-length & (BLOCK - 1))];
      digest.update(padding);
      blob(ByteString.copyFrom(padding).concat(ByteString.copyFrom(digest.digest())), 0);
    }

    private void blob(ByteString bytes, long remaining) {
      responses.send(
          SnapshotResponse.newBuilder()
              .setBlob(bytes)
              .setRemainingBytes(remaining)
              .setVersion(Versions.SERVER)
              .build());
    }
  }
}
