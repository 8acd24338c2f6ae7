package io.replistore.gateway;

import static io.replistore.gateway.AuthTest.assertDenied;
import static io.replistore.gateway.AuthTest.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryStore;
import io.replistore.core.Releases;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserListRequest;
import io.replistore.gateway.shaded.etcd.ClusterGrpc;
import io.replistore.gateway.shaded.etcd.ClusterPb;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberListRequest;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.grpc.Channel;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's gateway serves the users, roles and member records that released gateways stored. */
class ReleasedUsersTest {
  /** Long enough for the recorded token to stay valid. */
  private static final GatewayAuth AUTH =
      GatewayAuth.DEFAULT.withPasswordRounds(20).withTokenLifetime(Duration.ofDays(36_500));

  static Stream<String> releases() {
    return Releases.since("0.2.0");
  }

  private static ReplicatedStore restore(String release) {
    String name = "users-" + release + ".backup";
    return InMemoryStore.restore(Backup.open(name, Releases.record(name)::openStream));
  }

  private static String recorded(String release, String name) throws IOException {
    Properties facts = new Properties();
    try (InputStream in = Releases.record("users-" + release + ".backup.properties").openStream()) {
      facts.load(in);
    }
    return facts.getProperty(name);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void passwordsAndTokens_authenticate(String release) throws IOException {
    try (Served served = Served.open(restore(release), o -> o.auth(AUTH))) {
      Channel channel = served.channel();
      assertRejected(
          () -> Login.anonymous(channel).put("/shop/a"),
          "INVALID_ARGUMENT: etcdserver: user name is empty");
      assertThat(Login.of(channel, "Zoë", "nëw").token()).isNotEmpty();
      assertThatThrownBy(() -> Login.of(channel, "Zoë", "old"))
          .hasMessageContaining("invalid user ID or password");
      assertThatThrownBy(() -> Login.of(channel, "service", "any"))
          .hasMessageContaining("no password user");

      Login earlier = new Login(Login.withToken(channel, recorded(release, "token")), "");
      assertThat(earlier.range("/config", "").getCount()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void roles_authorize_andCanBeChanged(String release) {
    try (Served served = Served.open(restore(release), o -> o.auth(AUTH))) {
      Login user = Login.of(served.channel(), "u", "p");
      user.put("/shop/a");
      user.put("/zz");
      assertThat(user.range("/shop/", "/shop0").getCount()).isEqualTo(1);
      assertDenied(() -> user.put("/config"));
      assertDenied(() -> user.range("/zz", ""));
      assertDenied(() -> user.addUser("v", "p"));

      Login root = Login.of(served.channel(), "root", "r");
      assertThat(root.auth().userList(AuthUserListRequest.getDefaultInstance()).getUsersList())
          .containsExactly("Zoë", "root", "service", "u");
      root.permit(Permission.Type.READWRITE, "/config", "");
      user.put("/config");
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void memberRecords_areRead(String release) throws IOException {
    ReplicatedStore store = restore(release);
    try (Served served = Served.open(withMember(store, "d"), o -> o.auth(AUTH))) {
      List<ClusterPb.Member> members =
          ClusterGrpc.newBlockingStub(Login.of(served.channel(), "root", "r").channel())
              .memberList(MemberListRequest.getDefaultInstance())
              .getMembersList();

      assertThat(members)
          .extracting(member -> Long.toString(member.getID()))
          .containsExactly(recorded(release, "joined"), recorded(release, "invited"));
      assertThat(members.get(0).getClientURLsList())
          .containsExactly("http://d:2379", "https://d:2479");
      assertThat(members.get(1).getPeerURLsList()).containsExactly("http://127.0.0.1:2");
      assertThat(members.get(1).getIsLearner()).isTrue();
    }
  }

  /** A backup has no membership, and records are only shown for members. */
  private static ReplicatedStore withMember(ReplicatedStore store, String name) {
    List<Member> members = List.of(new Member(MemberId.of(name), name + ":2380", false));
    Cluster cluster =
        Proxies.of(
            Cluster.class,
            store.cluster(),
            (method, args) ->
                method.getName().equals("members")
                    ? members
                    : Proxies.call(store.cluster(), method, args));
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) ->
            method.getName().equals("cluster") ? cluster : Proxies.call(store, method, args));
  }
}
