package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.admin.Admin;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutResult;
import io.replistore.api.registry.Registration;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.FaultyProxy;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.recipes.election.RecordingCandidate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@NeedsSockets
class UsersTest {
  private final Closer closer = new Closer();
  private Server server;
  private Users users;

  private void start(Server.Kind kind) {
    server = kind.start(StoreLimits.DEFAULT, Duration.ofSeconds(2));
    closer.add(server::close);
    users = new Users(server);
    closer.add(users::close);
    users.add("app", "/app/", "/coordination/");
  }

  private ReplicatedStore open(RemoteStoreConfig.Builder config) {
    ReplicatedStore client = RemoteStore.open(config.build());
    closer.add(client::close);
    return client;
  }

  @AfterEach
  void close() {
    closer.run();
  }

  @Test
  void userWithoutAccessToTheHistory_changesAndListsItsConfiguration() {
    start(Server.Kind.GATEWAY);
    ReplicatedStore client = open(server.config().user("app", Users.PASSWORD::toCharArray));
    client.cluster().awaitReady(Duration.ofMinutes(1));
    ConfigView<Integer> config = client.coordination().config("/app/", v -> v.integer("n", 0));

    Revision made = config.change(edit -> edit.put("n", "7")).revision();
    config.await(made).join();

    Admin admin = client.coordination().admin();
    assertThat(admin.configurations(o -> o).items().get(0).inEffect()).contains(made);
    String grant = "/coordination-history/config/%2Fapp%2F/";
    assertThatThrownBy(() -> admin.history(config.prefix()))
        .isInstanceOf(NotPermittedException.class)
        .hasMessageContaining(grant);
    assertThatThrownBy(() -> admin.revert(config.prefix(), made))
        .isInstanceOf(NotPermittedException.class)
        .hasMessageContaining(grant);
    assertThat(client.cluster().localHealth().reason()).isEmpty();
    assertThat(client.status().alarms()).isEmpty();

    users.grant("app", grant);
    config.change(edit -> edit.put("n", "8"));
    await()
        .until(() ->
            admin.history(config.prefix()).stream().anyMatch(one -> one.revision().equals(made)));
    config.await(admin.revert(config.prefix(), made)).join();
    assertThat(config.value()).isEqualTo(7);
    assertThat(client.kv().range(KeyRange.prefix("/coordination/")).count()).isZero();
  }

  @Test
  void userWithoutAccessToTheHistory_keepsTheValidVersionWithItsValues() {
    start(Server.Kind.GATEWAY);
    ReplicatedStore client = open(server.config().user("app", Users.PASSWORD::toCharArray));
    client.cluster().awaitReady(Duration.ofMinutes(1));
    ConfigReader<Integer> reader = values -> values.integer("n", 0);
    try (ConfigView<Integer> config = client.coordination().config("/app/", reader)) {
      config.change(edit -> edit.put("n", "7"));
      config.await(client.kv().put("/app/n", "seven").revision()).join();
    }
    ReplicatedStore root = open(server.config().user("root", Users.PASSWORD::toCharArray));
    root.cluster().awaitReady(Duration.ofMinutes(1));
    root.kv().compact(root.kv().get("/app/").revision());

    assertThat(client.coordination().config("/app/", reader).value()).isEqualTo(7);
    assertThat(client.kv().range(KeyRange.prefix("/coordination/")).count()).isZero();
    client.kv().put("/app/n", "8");
    await().until(() -> client.kv().get("/app/").utf8().isEmpty());
  }

  @Test
  void strayClusterHasTheSameNameAndUser_itGetsNoWrite_evenDuringAnOutage() {
    start(Server.Kind.GATEWAY);
    Server stray = server;
    start(Server.Kind.GATEWAY);
    FaultyProxy first = new FaultyProxy(server.port());
    FaultyProxy second = new FaultyProxy(server.port());
    closer.add(first::close);
    closer.add(second::close);
    ReplicatedStore direct = open(server.config().user("app", Users.PASSWORD::toCharArray));
    direct.cluster().awaitReady(Duration.ofMinutes(1));
    ReplicatedStore client =
        open(
            RemoteStoreConfig.builder()
                .endpoints(stray.url(), first.url(), second.url())
                .user("app", Users.PASSWORD::toCharArray));

    client.kv().put("/app/k", "v");
    assertThat(direct.kv().get("/app/k").exists()).isTrue();
    Revision probed = direct.kv().put("/app/k", "v").revision();
    await().until(() -> client.status().revision().equals(probed));
    first.close();
    second.close();

    assertThatThrownBy(() -> client.kv().put("/app/k", "v", o -> o.timeout(Duration.ofSeconds(1))))
        .isInstanceOf(StoreException.class);
    await().until(() -> client.cluster().localHealth().toString().contains("another cluster"));
  }

  @ParameterizedTest
  @EnumSource
  void tokensExpireAndRolesChange_requestsAndWatchesCarryOn(Server.Kind kind) {
    start(kind);
    AtomicInteger logins = new AtomicInteger();
    ReplicatedStore client =
        open(
            server
                .config()
                .user(
                    "app",
                    () -> {
                      logins.incrementAndGet();
                      return Users.PASSWORD.toCharArray();
                    }));
    client.cluster().awaitReady(Duration.ofMinutes(1));
    HeldLock lock = client.coordination().lock("l").lock(Duration.ofMinutes(1));
    Map<Received, Integer> watchers = new HashMap<>();
    List<Long> written = new ArrayList<>();

    for (int round = 0; round < 5; round++) {
      Received received = new Received();
      var _ = client.watch().prefix("/app/", received);
      watchers.put(received, written.size());
      List<CompletableFuture<PutResult>> puts =
          IntStream.range(0, 50).mapToObj(i -> client.async().kv().put("/app/" + i, "v")).toList();
      if (round == 1) {
        users.grant("app", "/more/");
      } else if (round == 3) {
        users.changePassword("app", Users.PASSWORD); // etcd extends a token that is in use
      }
      puts.stream().map(put -> put.join().revision().value()).sorted().forEach(written::add);
      await().pollDelay(Duration.ofMillis(700)).until(() -> true);
    }

    watchers.forEach(
        (received, from) -> received.awaitRevisions(written.subList(from, written.size())));
    assertThat(client.txn().when(lock.guard()).then(Op.put("/more/k", "v")).commit().succeeded())
        .isTrue();
    assertThat(logins.get()).isBetween(2, 20);
  }

  @ParameterizedTest
  @EnumSource
  void roleIsLimitedToPrefixes_recipesWorkAndOtherKeysAreDenied(Server.Kind kind) {
    start(kind);
    ReplicatedStore client = open(server.config().user("app", Users.PASSWORD::toCharArray));
    Received denied = new Received();

    client.coordination().topic("t", Codec.utf8()).publish("m");
    Revision revision = client.kv().put("/app/k", "v").revision();
    var _ = client.watch().prefix("/other/", denied);

    assertThat(client.watch().view(KeyRange.prefix("/app/")).await(revision).join().size())
        .isEqualTo(1);
    assertThatThrownBy(() -> client.kv().put("/other/k", "v"))
        .isInstanceOf(NotPermittedException.class)
        .hasMessageContaining("user app");
    assertThat(denied.awaitEnd())
        .isInstanceOfSatisfying(
            WatchSignal.Closed.class,
            end -> assertThat(end.cause()).isInstanceOf(NotPermittedException.class));
    assertThat(client.cluster().leader()).isPresent();
  }

  @ParameterizedTest
  @EnumSource
  void wrongPassword_isRejectedWithFewLogins_untilItIsCorrected(Server.Kind kind) {
    start(kind);
    AtomicInteger logins = new AtomicInteger();
    ReplicatedStore client =
        open(
            server
                .config()
                .user(
                    "app",
                    () -> {
                      logins.incrementAndGet();
                      return "next".toCharArray();
                    }));

    for (int i = 0; i < 100; i++) {
      assertThatThrownBy(() -> client.kv().put("/app/k", "v"))
          .isInstanceOf(NotPermittedException.class)
          .hasMessageContaining("password")
          .hasMessageNotContaining("next");
    }
    await().until(() -> client.cluster().localHealth().state().equals("REJECTED"));
    assertThat(logins.get()).isLessThan(10);

    users.changePassword("app", "next");
    client.cluster().awaitReady(Duration.ofMinutes(1));
    assertThat(client.kv().get("/app/k").exists()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void passwordIsChangedBeforeTheClientKnowsIt_viewsAndSessionsSurvive(Server.Kind kind) {
    start(kind);
    AtomicReference<String> password = new AtomicReference<>(Users.PASSWORD);
    ReplicatedStore client = open(server.config().user("app", () -> password.get().toCharArray()));
    HeldLock lock = client.coordination().lock("l").lock(Duration.ofMinutes(1));

    users.changePassword("app", "next");
    await().until(() -> client.cluster().localHealth().state().equals("REJECTED"));
    LiveView view = client.watch().view(KeyRange.prefix("/app/"));
    assertThatThrownBy(() -> client.kv().put("/app/k", "v"))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("password");
    password.set("next");

    assertThat(view.ready().join()).isEmpty();
    assertThat(lock.isHeld()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void noUser_isRejectedAndNotReady(Server.Kind kind) {
    start(kind);
    ReplicatedStore client = open(server.config());

    assertThatThrownBy(() -> client.kv().get("/app/k"))
        .isInstanceOf(NotPermittedException.class)
        .hasMessageContaining("set the option user");
    await().until(() -> client.cluster().localHealth().state().equals("REJECTED"));
  }

  @ParameterizedTest
  @EnumSource
  void authenticationIsEnabledLater_theClientLogsIn(Server.Kind kind) {
    server = kind.start();
    closer.add(server::close);
    ReplicatedStore client = open(server.config().user("root", Users.PASSWORD::toCharArray));
    client.kv().put("k", "v");

    new Users(server).close();

    assertThat(client.kv().get("k").utf8()).isEqualTo("v");
  }

  @ParameterizedTest
  @EnumSource(names = "ETCD", mode = EnumSource.Mode.EXCLUDE) // etcd lets open watches continue
  void permissionRevokedAndGranted_recipesRaiseAnAlarmAndResume_S7_23(Server.Kind kind) {
    start(kind);
    ReplicatedStore client = open(server.config().user("app", Users.PASSWORD::toCharArray));
    Coordination recipes = client.coordination();
    Candidacy candidacy = recipes.election("e").join("a", new RecordingCandidate());
    Participation participation = recipes.partitions("g", 2).join("a", new Idle());
    EphemeralKey key = recipes.ephemeralKey("/app/node", "up");
    LiveView view = client.watch().view(KeyRange.prefix("/app/"));
    List<String> messages = new CopyOnWriteArrayList<>();
    var topic = recipes.topic("t", Codec.utf8());
    var _ =
        topic.subscribe(
            TopicStart.oldest(),
            new TopicListener<>() {
              @Override
              public void onMessages(TopicBatch<String> batch) {
                batch.messages().forEach(message -> messages.add(message.value()));
              }

              @Override
              public void onGap(TopicGap gap) {
                messages.add("gap");
              }
            });
    await()
        .until(() -> candidacy.leadership().isPresent() && participation.partitions().size() == 2);

    users.revoke("app", "/app/");
    users.revoke("app", "/coordination/");
    await()
        .until(() -> client.cluster().localHealth().reason().contains("more recipes are blocked"));
    assertThat(client.status().alarms()).containsExactly(Alarm.RECIPE_BLOCKED);
    assertThat(client.cluster().localHealth().healthy()).isTrue();
    assertThatThrownBy(client.watch().view(KeyRange.prefix("/app/")).ready()::join)
        .hasCauseInstanceOf(NotPermittedException.class);

    users.grant("app", "/app/");
    users.grant("app", "/coordination/");
    topic.publish("m");
    key.update("again");
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> {
          assertThat(client.cluster().localHealth().reason()).isEmpty();
          assertThat(candidacy.leadership()).isPresent();
          assertThat(participation.partitions()).hasSize(2);
          assertThat(key.state()).isEqualTo(Registration.State.REGISTERED);
          assertThat(view.get("/app/node").map(entry -> entry.valueUtf8())).contains("again");
          assertThat(messages).containsExactly("m");
        });
  }

  @ParameterizedTest
  @EnumSource
  void serverReturnsWithAShorterLog_theClientLogsInAgainWithTheSameArray(Server.Kind kind) {
    start(kind);
    ReplicatedStore writer = open(server.config().user("app", Users.PASSWORD::toCharArray));
    IntStream.range(0, 50).forEach(i -> writer.kv().put("/app/k", "v"));
    FaultyProxy proxy = new FaultyProxy(server.port());
    closer.add(proxy::close);
    char[] password = Users.PASSWORD.toCharArray();
    ReplicatedStore client =
        open(RemoteStoreConfig.builder().endpoints(proxy.url()).user("app", () -> password));
    client.cluster().awaitReady(Duration.ofMinutes(1));
    start(kind);

    proxy.redirect(server.port());

    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> !client.kv().get("/app/k").exists());
    assertThat(password).isEqualTo(Users.PASSWORD.toCharArray());
  }

  static final class Idle implements PartitionListener {
    @Override
    public void onAssigned(HeldPartition held) {}

    @Override
    public CompletionStage<?> onRevoked(HeldPartition held) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onLost(HeldPartition held, LossReason reason) {}
  }

  @Test
  void usage_needsReadAccessToTheWholePrefix() {
    start(Server.Kind.GATEWAY);
    ReplicatedStore client = open(server.config().user("app", Users.PASSWORD::toCharArray));
    client.cluster().awaitReady(Duration.ofMinutes(1));
    client.kv().put("/app/k", "v");
    Admin admin = client.coordination().admin();
    assertThat(admin.usage(Bytes.utf8("/app/")).total().keys()).isOne();
    assertThatThrownBy(() -> admin.usage(Bytes.utf8("/")))
        .isInstanceOf(NotPermittedException.class);
  }
}
