package io.replistore.core.internal.common.util;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostNamesTest {
  private final List<String> asked = new ArrayList<>();
  private long second;

  private HostNames names(HostNames.Lookup lookup) {
    return new HostNames(
        host -> {
          asked.add(host);
          return lookup.addressesOf(host);
        },
        () -> second++);
  }

  private static InetAddress[] ip(int last) throws UnknownHostException {
    return new InetAddress[] {InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last})};
  }

  @Test
  void resolve_everySecond_repeatsNoSpellingWithinAMinute() throws UnknownHostException {
    HostNames names = names(host -> ip(1));

    while (second < 60) {
      assertThat(names.resolve("db-0.test")).hasToString("[db-0.test/127.0.0.1]");
    }

    assertThat(asked).doesNotHaveDuplicates().allMatch("db-0.test"::equalsIgnoreCase);
  }

  @Test
  void resolve_caseSensitiveEntry_isNotBypassed() throws UnknownHostException {
    HostNames names = names(host -> ip(host.equals("db.test") ? 1 : 2));

    while (second < 600) {
      assertThat(names.resolve("db.test")).containsExactly(ip(1));
    }
  }

  @Test
  void resolve_unknownName_isReportedAsConfigured() {
    HostNames names =
        names(host -> {
          throw new UnknownHostException(host);
        });

    assertThatThrownBy(() -> names.resolve("db.test")).hasMessage("db.test");
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "::1%lo", "localhost"})
  void resolve_fixedAddress_isPassedUnchanged(String host) throws UnknownHostException {
    assertThat(names(any -> ip(1)).resolve(host)).hasSize(1);
    assertThat(asked).containsExactly(host);
  }
}
