package io.replistore.raft.callbacks;

import static io.replistore.raft.callbacks.Fault.until;
import static io.replistore.raft.callbacks.Row.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.backup.BackupTarget;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.BackupFailedException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.Backup;
import io.replistore.core.BackupArchive;
import io.replistore.core.LoopbackPorts;
import io.replistore.raft.RaftService;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.tls.TestCertificates;
import io.replistore.raft.testing.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;

/** The callbacks of a member: its cluster, its certificates and its backups. */
final class MemberRows {
  private MemberRows() {}

  static List<Row> all(Path directory) {
    return List.of(
        row(
            "HealthListener LeadershipListener MembershipListener Discovery",
            (store, fault) -> cluster(fault)),
        row(
            "Maintenance.backup Content.writeTo",
            (store, fault) ->
                fault.assertReportedAs(
                    BackupFailedException.class,
                    () ->
                        store
                            .maintenance()
                            .backup(
                                new OutputStream() {
                                  @Override
                                  public void write(int value) {
                                    fault.raise();
                                  }
                                },
                                o -> o))),
        row(
            "Source",
            (store, fault) -> {
              fault.assertReportedAs(StoreException.class, () -> Backup.open("b", fault::raise));
              fault.assertReportedAs(
                  StoreException.class,
                  () ->
                      Backup.open(
                          "b",
                          () ->
                              new InputStream() {
                                @Override
                                public int read() {
                                  return fault.<Integer>raise();
                                }
                              }));
            }),
        row(
            "BackupTarget",
            (store, fault) -> {
              fault.assertCauses(() -> new BackupArchive(target(fault), "c").clusters());
              try (ScheduledBackups backups = store.maintenance().scheduleBackups(target(fault))) {
                until(() -> backups.status().lastFailure().isPresent());
              }
            }),
        row(
            "TlsConfig.contexts",
            (store, fault) ->
                fault.assertReportedAs(
                    RuntimeException.class, TlsConfig.contexts(fault::raise)::sslContext)),
        row(
            "TlsConfig.keyStores",
            (store, fault) -> {
              Path file = Files.writeString(directory.resolve("keys.p12"), "");
              fault.assertReportedAs(
                  InvalidConfigException.class,
                  TlsConfig.keyStores(file, file, fault::raise)::sslContext);
            }),
        row(
            "RaftService.open",
            (store, fault) -> {
              Path file = Files.createTempFile(directory, "empty", ".properties");
              fault.assertPassedOn(() -> RaftService.open(file, builder -> fault.raise()));
            }),
        row("TlsConfig.trustOnly", (store, fault) -> trustOnly(fault)));
  }

  static Row withSocket(Path directory) {
    return row("RaftService.closeFirst", (store, fault) -> closeFirst(fault, directory));
  }

  private static void cluster(Fault discovery) {
    List<Fault> listeners = List.of(discovery.another(), discovery.another(), discovery.another());
    try (TestCluster members =
        TestCluster.open(o -> o.size(3).config(c -> c.discover(discovery::raise)))) {
      Cluster cluster = members.leader().store().cluster();
      cluster.addHealthListener(health -> listeners.get(0).raise());
      cluster.addMembershipListener(all -> listeners.get(1).raise());
      cluster.addListener((leader, term) -> listeners.get(2).raise());
      discovery.awaitCall();

      listeners.forEach(Fault::awaitCall);

      List<MemberId> followers =
          members.followers().stream().map(member -> member.store().cluster().self()).toList();
      cluster.membership().remove(followers.get(0));
      cluster.transferLeadership(followers.get(1));

      listeners.forEach(listener -> until(() -> listener.calls() > 1));
    }
  }

  /** The handshake fails as with any rejected certificate. */
  private static void trustOnly(Fault fault) throws IOException {
    TlsConfig tls = TestCertificates.config("member", "ca");
    SSLEngine client =
        tls.trustOnly(shown -> fault.<Boolean>raise()).sslContext().createSSLEngine();
    SSLEngine server = tls.sslContext().createSSLEngine();
    client.setUseClientMode(true);
    server.setUseClientMode(false);

    Throwable thrown =
        Fault.thrownBy(() -> {
          for (int flight = 0; flight < 20; flight++) {
            send(client, server);
            send(server, client);
          }
        });

    assertThat(thrown).isInstanceOf(SSLHandshakeException.class);
    fault.assertIsCauseOf(thrown);
  }

  private static void send(SSLEngine from, SSLEngine to) throws IOException {
    ByteBuffer packet = ByteBuffer.allocate(from.getSession().getPacketBufferSize());
    from.wrap(ByteBuffer.allocate(0), packet);
    to.unwrap(packet.flip(), ByteBuffer.allocate(to.getSession().getApplicationBufferSize()));
    for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
      task.run();
    }
  }

  private static void closeFirst(Fault fault, Path directory) throws IOException {
    Map<String, String> settings =
        Map.of(
            "replistore.cluster",
            "c",
            "replistore.member",
            "a",
            "replistore.address",
            "127.0.0.1:" + LoopbackPorts.free(),
            "replistore.data-directory",
            Files.createTempDirectory(directory, "data").toString());
    RaftService service =
        RaftService.open(Files.createTempFile(directory, "empty", ".properties"), settings);
    AtomicBoolean isNextClosed = new AtomicBoolean();
    service.closeFirst(() -> isNextClosed.set(true));
    service.closeFirst(fault::raise);

    Throwable thrown = Fault.thrownBy(service::close);

    if (!fault.isError()) {
      assertThat(thrown).isNull();
      assertThat(isNextClosed).isTrue();
    }
    assertThatThrownBy(() -> service.store().kv().get("a"))
        .isInstanceOf(StoreClosedException.class);
  }

  private static BackupTarget target(Fault fault) {
    return new BackupTarget() {
      @Override
      public List<String> list() {
        return fault.raise();
      }

      @Override
      public void write(String name, Content content) {
        fault.raise();
      }

      @Override
      public InputStream read(String name) {
        return fault.raise();
      }

      @Override
      public void delete(String name) {
        fault.raise();
      }
    };
  }
}
