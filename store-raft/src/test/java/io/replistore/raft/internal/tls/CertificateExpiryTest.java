package io.replistore.raft.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.CertificateStatus;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Subscription;
import io.replistore.core.internal.common.health.CertificateMonitor;
import io.replistore.core.internal.common.tls.PemFiles;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import io.replistore.raft.TlsConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateExpiryTest {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
  private static final TlsConfig VALID = TestCertificates.config("member", "ca");
  private static final TlsConfig EXPIRED = TestCertificates.config("expired", "issuer-of-expired");

  private final ManualTicker timers = new ManualTicker();
  private Instant now = Instant.parse("2100-01-01T00:00:00Z");
  private final CertificateMonitor monitor =
      new CertificateMonitor(MemberId.of("a"), new WallClock(), Runnable::run);

  private final class WallClock implements Ticker {
    @Override
    public long nanos() {
      return timers.nanos();
    }

    @Override
    public long epochMillis() {
      return now.toEpochMilli();
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
      return timers.schedule(delay, task);
    }
  }

  @Test
  void alarms_asTimePasses_warnFor30DaysAndThenReportTheExpiry() {
    monitor.monitor("peer", VALID::sslContext);
    Instant end = monitor.certificates().get(0).notAfter();

    now = end.minus(Duration.ofDays(31));
    assertThat(monitor.alarms()).isEmpty();
    now = end.minus(Duration.ofDays(29));
    assertThat(monitor.alarms()).containsOnly(Alarm.CERTIFICATE_EXPIRING);
    now = end.plus(Duration.ofDays(1));
    assertThat(monitor.alarms()).containsOnly(Alarm.CERTIFICATE_EXPIRED);
  }

  @Test
  void alarms_certificateIsReplaced_endUnlessTheSupplierFails() {
    AtomicReference<TlsConfig> current = new AtomicReference<>(EXPIRED);
    Subscription subscription = monitor.monitor("peer", () -> current.get().sslContext());
    assertThat(monitor.alarms()).containsExactly(Alarm.CERTIFICATE_EXPIRED);

    current.set(
        TlsConfig.contexts(() -> {
          throw new IllegalStateException("the vault is sealed");
        }));
    timers.advance(CHECK_INTERVAL);
    assertThat(monitor.alarms()).containsExactly(Alarm.CERTIFICATE_EXPIRED);

    current.set(VALID);
    timers.advance(CHECK_INTERVAL);
    assertThat(monitor.alarms()).isEmpty();

    subscription.close();
    assertThat(monitor.certificates()).isEmpty();
  }

  @Test
  void certificates_trustStoreWithUnusedCas_hasOnlyTheIssuer(@TempDir Path directory)
      throws IOException {
    StringBuilder bundle = new StringBuilder();
    for (String name : new String[] {"expired", "ca", "issuer-of-expired"}) {
      bundle.append(Files.readString(TestCertificates.file(name + ".pem")));
    }
    TlsConfig tls =
        TlsConfig.pemFiles(
            TestCertificates.file("member.pem"),
            TestCertificates.file("member.key.pem"),
            Files.writeString(directory.resolve("bundle.pem"), bundle));
    monitor.monitor("peer", tls::sslContext);

    assertThat(monitor.certificates())
        .extracting(CertificateStatus::subject, CertificateStatus::isAuthority)
        .containsExactly(tuple("CN=member", false), tuple("CN=ca", true));
    assertThat(monitor.alarms()).isEmpty();
  }

  @Test
  void certificates_contextOfTheApplication_hasTheChainThatItPresents()
      throws GeneralSecurityException, IOException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, null);
    try (InputStream in = Files.newInputStream(TestCertificates.file("expired.pem"))) {
      Certificate[] chain = {CertificateFactory.getInstance("X.509").generateCertificate(in)};
      keys.setKeyEntry(
          "own", PemFiles.keyIn(TestCertificates.file("expired.key.pem")), new char[0], chain);
    }
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(keys, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), null, null);
    monitor.monitor("gateway", () -> context);

    assertThat(monitor.certificates())
        .extracting(CertificateStatus::use, CertificateStatus::subject)
        .containsExactly(tuple("gateway", "CN=expired"));
    assertThat(monitor.alarms()).containsExactly(Alarm.CERTIFICATE_EXPIRED);
  }
}
