package io.replistore.raft.internal.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

/** A runtime of the modules that jdeps lists has no elliptic curves before Java 22. */
@NeedsProcesses
@EnabledForJreRange(max = JRE.JAVA_21)
class SmallRuntimeTest {
  private static final String MODULES =
      "java.base,java.logging,java.management,java.naming,jdk.unsupported";

  @Test
  void read_withoutEllipticCurves_namesTheModuleForEveryKey() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--limit-modules=" + MODULES,
                "-cp",
                System.getProperty("java.class.path"),
                Reader.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);

    assertThat(process.waitFor()).as(output).isZero();
    assertThat(output)
        .containsPattern("rsa: .*jdk\\.crypto\\.ec")
        .containsPattern("member: .*jdk\\.crypto\\.ec");
  }

  static final class Reader {
    public static void main(String[] args) {
      for (String name : new String[] {"rsa", "member"}) {
        Path certificate = TestCertificates.file(name + ".pem");
        try {
          TlsConfig.pemFiles(certificate, TestCertificates.file(name + ".key.pem"), certificate)
              .sslContext();
          System.out.println(name + ": loaded");
        } catch (InvalidConfigException e) {
          System.out.println(name + ": " + e.getMessage());
        }
      }
    }
  }
}
