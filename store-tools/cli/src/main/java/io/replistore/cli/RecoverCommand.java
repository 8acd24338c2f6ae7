package io.replistore.cli;

import io.replistore.api.cluster.DirectorySummary;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.raft.RaftRecovery;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Bootstraps a new cluster from a surviving member after quorum loss. */
@Command(
    name = "recover",
    description = {
      "Recovers from quorum loss: creates a new cluster from one surviving member.",
      "This is a last resort for when a majority has permanently lost its data. Writes that"
          + " only the lost members had are lost, even if they were acknowledged. If several"
          + " members survive, choose the one with the highest term and index (see 'inspect').",
      "The command first contacts the other members, in plaintext or with TLS, and fails if"
          + " a majority has or may have its data. It prints what it found."
    })
@SuppressWarnings("NullAway.Init") // picocli injects the annotated fields.
final class RecoverCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "SOURCE",
      description = "The data directory of the stopped survivor.")
  private Path source;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DIRECTORY",
      description =
          "An empty data directory for the new member. Default: SOURCE, whose old content is kept in SOURCE/before-recovery.")
  private @Nullable Path directory;

  @Option(
      names = "--assume-lost",
      paramLabel = "NAME",
      split = ",",
      description =
          "Members that count as lost if they do not respond. If they are only partitioned, two clusters accept writes.")
  private List<String> assumedLost = List.of();

  @ArgGroup(multiplicity = "1")
  private Connection connection;

  private final Output out;

  RecoverCommand(Output out) {
    this.out = out;
  }

  /** How to connect to the other members. */
  private static final class Connection {
    @Option(names = "--plaintext", description = "Connect without TLS.")
    @SuppressWarnings("unused") // Implied by the absence of TLS files.
    private boolean plaintext;

    @ArgGroup(exclusive = false)
    private @Nullable Files tls;
  }

  /** PEM files. */
  @SuppressWarnings("NullAway.Init") // picocli injects the annotated fields.
  private static final class Files {
    @Option(
        names = "--certificate",
        paramLabel = "FILE",
        required = true,
        description = "The member's certificate (PEM).")
    private Path certificate;

    @Option(
        names = "--key",
        paramLabel = "FILE",
        required = true,
        description = "Its private key (PEM).")
    private Path key;

    @Option(
        names = "--trusted-ca",
        paramLabel = "FILE",
        required = true,
        description = "The CA certificates (PEM).")
    private Path trustedCa;
  }

  @Override
  public Integer call() {
    if (directory != null) {
      EtcdDirectory.requireOutside(directory);
    }
    DirectorySummary summary = RaftRecovery.summarize(source);
    Set<MemberId> lost = assumedLost.stream().map(MemberId::of).collect(Collectors.toSet());
    RaftRecovery.forceNewCluster(config(summary), source, lost)
        .findings()
        .forEach(finding -> out.line(ByteText.ofMessage(finding)));
    out.line(
        "recovered cluster " + summary.cluster() + " at revision " + summary.revision().value());
    out.line(
        "Start member %s with the data directory %s, then the other members with empty data directories."
            .formatted(summary.member(), target()));
    return Replistore.DONE;
  }

  private Path target() {
    return directory == null ? source : directory;
  }

  private RaftStoreConfig config(DirectorySummary summary) {
    String address =
        summary.members().stream()
            .filter(member -> member.id().equals(summary.member()))
            .map(Member::address)
            .findFirst()
            .orElseThrow(() ->
                new InvalidArgumentException(
                    "SOURCE",
                    source.toString(),
                    "must belong to a current member, but "
                        + summary.member()
                        + " is not one; save the data with 'replistore backup', and restore that file"));
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder()
            .clusterName(summary.cluster())
            .self(summary.member().name(), address)
            // Responses arrive on outgoing connections, so no reachable port is needed.
            .bindHost("127.0.0.1")
            .dataDirectory(target());
    Files tls = connection.tls;
    return tls == null
        ? builder.allowPlaintextOutsideLoopback().build()
        : builder.tls(TlsConfig.pemFiles(tls.certificate, tls.key, tls.trustedCa)).build();
  }
}
