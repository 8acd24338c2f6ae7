package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.CpuTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumbersTest {
  private static final String QUOTA = "quota-backend-bytes";

  @TempDir Path directory;

  private Flags file(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("etcd.yml"), text);
    return Flags.of(List.of("--config-file=" + file), Map.of());
  }

  private List<Flags> everySource(String quota) throws IOException {
    return List.of(
        Flags.of(List.of("--" + QUOTA, quota), Map.of()),
        Flags.of(List.of(), Map.of("ETCD_QUOTA_BACKEND_BYTES", quota)),
        file(QUOTA + ": " + quota));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "8.589934592e+09",
        "8589934592.0",
        "+8_589_934_592",
        "0x200000000",
        "0X2_0000_0000",
        "0o100000000000",
        "0b1000000000000000000000000000000000"
      })
  void number_notationsOfGoAndYaml_meanTheSame(String text) throws IOException {
    for (Flags flags : everySource(text)) {
      assertThat(flags.number(QUOTA, 0)).isEqualTo(8L << 30);
      assertThat(flags.warnings()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1.5",
        "1e+21",
        "1e999999999",
        "1e-999999999",
        "0x8000000000000000",
        "0x-1",
        "0b2",
        "0x",
        "_1",
        "8Gi"
      })
  void number_notAWholeNumberOf64Bits_isRejected(String text) throws IOException {
    for (Flags flags : everySource(text)) {
      assertThatThrownBy(() -> flags.number(QUOTA, 0))
          .isInstanceOf(UsageException.class)
          .hasMessageContainingAll(QUOTA, '"' + text + '"');
    }
  }

  @Test
  void number_leadingZero_staysDecimalWithAWarning() throws IOException {
    for (Flags flags : everySource("0100")) {
      assertThat(flags.number(QUOTA, 0)).isEqualTo(100);
      assertThat(flags.warnings()).singleElement().asString().contains(QUOTA, "octal");
    }
  }

  @Test
  void duration_nanosecondsAsHelmWritesThem_areRead() throws IOException {
    assertThat(CorruptCheckFlags.interval(file("corrupt-check-time: 6e+11")))
        .contains(Duration.ofMinutes(10));
  }

  @Test
  void retention_withUnderscores_isRead() throws IOException {
    Flags flags = file("auto-compaction-mode: revision\nauto-compaction-retention: 10_000");

    assertThat(new MemberOptions(flags).builder().build().autoCompaction())
        .isEqualTo(AutoCompaction.keepRevisions(10_000));
  }

  @Test
  void values_asLongAsAFileAllows_takeLinearTime() throws Throwable {
    assertThat(CpuTime.of(NumbersTest::parseLongValues)).isLessThan(Duration.ofSeconds(15));
  }

  private static void parseLongValues() {
    String digits = "1".repeat(500_000);
    Flags flags = Flags.of(List.of("--cors=a" + " ".repeat(500_000) + "b , c"), Map.of());

    assertThat(flags.list("cors", "")).hasSize(2).endsWith("c");
    assertThat(Numbers.parse(digits)).isEmpty();
    assertThatThrownBy(() -> Durations.parse("time", digits)).isInstanceOf(UsageException.class);
  }
}
