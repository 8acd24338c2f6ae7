package io.replistore.gateway.http;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.gateway.console.ClusterOverview;
import io.replistore.gateway.console.KeyTree;
import io.replistore.gateway.service.AdminAccess;
import io.replistore.gateway.service.CallLimiter;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusRequest;
import io.replistore.gateway.shaded.google.gson.Gson;
import io.replistore.gateway.shaded.google.gson.GsonBuilder;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Outcomes;
import io.replistore.gateway.translate.Reads;
import io.replistore.gateway.translate.Wire;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The web console, and the endpoints that it needs beyond the etcd API. Each is authorized like the
 * equivalent etcd call.
 */
public final class ConsolePages {
  private static final String FOLDER = "/console/";
  private static final ByteString NO_BOUND = ByteString.copyFrom(new byte[1]);
  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

  private final ConsoleFiles files = new ConsoleFiles();
  private final CallLimiter limiter;
  private final Function<Caller, ClusterOverview> state;
  private final Executor blocking;
  private final AdminAccess access;
  private final AdminPages admin;

  /**
   * Serves the console to the clients that {@code limiter} admits.
   *
   * @param limiter rejects unauthorized clients
   * @param state returns the cluster status; may query other members
   * @param blocking runs blocking tasks
   * @param access reads with the permissions of a client
   * @param admin serves the views and operations of recipes
   */
  public ConsolePages(
      CallLimiter limiter,
      Function<Caller, ClusterOverview> state,
      Executor blocking,
      AdminAccess access,
      AdminPages admin) {
    this.limiter = limiter;
    this.state = state;
    this.blocking = blocking;
    this.access = access;
    this.admin = admin;
  }

  /** Whether {@code path} is a console page, or redirects to one. */
  static boolean has(String path) {
    return path.startsWith(FOLDER) || path.equals("/console") || path.equals("/");
  }

  void handle(Exchange exchange, Caller caller) {
    if (!exchange.path().startsWith(FOLDER)) {
      // Relative, because a reverse proxy may use other paths.
      exchange.redirect(FOLDER.substring(1));
      return;
    }
    String name = exchange.path().substring(FOLDER.length());
    switch (name) {
      case "state" -> state(exchange, caller);
      case "keys" -> keys(exchange, caller);
      default -> {
        if (!admin.handle(exchange, caller, name)) {
          files.handle(exchange, name);
        }
      }
    }
  }

  private void state(Exchange exchange, Caller caller) {
    respond(
        exchange,
        limiter.respondLike(
            StatusRequest.getDefaultInstance(),
            caller,
            () -> CompletableFuture.supplyAsync(() -> GSON.toJson(state.apply(caller)), blocking)));
  }

  /** The readable keys and folders below {@code prefix}, beginning with {@code from}. */
  private void keys(Exchange exchange, Caller caller) {
    ConsoleQuery query = new ConsoleQuery(exchange);
    Bytes prefix = query.bytes("prefix");
    Bytes from = query.bytes("from");
    KeyRange below = prefix.isEmpty() ? KeyRange.all() : KeyRange.prefix(prefix);
    Bytes start = from.isEmpty() ? below.start() : from;
    if (!start.startsWith(prefix)) {
      throw Status.INVALID_ARGUMENT
          .withDescription("\"from\" must begin with \"prefix\"")
          .asRuntimeException();
    }
    @Nullable Bytes end = below.endExclusive();
    RangeRequest request =
        RangeRequest.newBuilder()
            .setKey(start.isEmpty() ? NO_BOUND : Wire.bytes(start))
            .setRangeEnd(end == null ? NO_BOUND : Wire.bytes(end))
            .build();
    respond(
        exchange,
        access.keys(
            caller,
            readable -> {
              if (readable.stream().noneMatch(below::intersects)) {
                throw EtcdStatus.NOT_PERMITTED.exception();
              }
              return GSON.toJson(
                  KeyPage.of(
                      KeyTree.read(caller.store().kv(), prefix, Reads.range(request), readable)));
            }));
  }

  private record KeyPage(List<String> nodes, @Nullable String next) {
    static KeyPage of(KeyTree.Page page) {
      @Nullable Bytes next = page.next();
      return new KeyPage(
          page.nodes().stream().map(KeyPage::text).toList(), next == null ? null : text(next));
    }

    private static String text(Bytes bytes) {
      return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
  }

  private static void respond(Exchange exchange, CompletableFuture<String> response) {
    Outcomes.of(
        response,
        (text, failure) -> {
          if (failure == null) {
            exchange.respond(200, "application/json", text);
          } else {
            exchange.fail(ErrorMapping.status(failure));
          }
        });
  }
}
