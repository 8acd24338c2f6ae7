package io.replistore.core.internal.common.util;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.internal.common.util.Resolver.Result;
import io.replistore.core.internal.common.util.Resolver.Status;
import io.replistore.core.time.ManualTicker;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResolverTest {
  private static final String HOST = "db.test";
  private static final int NO_RECORD = 0;

  private final ManualTicker ticker = new ManualTicker();
  private final Queue<Runnable> lookups = new ArrayDeque<>();
  private int published = 1;
  private final Resolver resolver =
      new Resolver(
          new HostNames(host -> new InetAddress[] {ip(published)}, () -> 0),
          ticker::nanos,
          lookups::add,
          ticker::schedule);

  private static InetAddress ip(int number) throws UnknownHostException {
    if (number == NO_RECORD) {
      throw new UnknownHostException(HOST);
    }
    return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) number});
  }

  private static Result result(int number, Status status) throws UnknownHostException {
    return new Result(List.of(ip(number)), status);
  }

  private void respond(int number) {
    published = number;
    lookups.remove().run();
  }

  private CompletableFuture<Result> promptly(int number) {
    CompletableFuture<Result> result = resolver.resolve(HOST);
    respond(number);
    return result;
  }

  private CompletableFuture<Result> slowly() {
    CompletableFuture<Result> result = resolver.resolve(HOST);
    ticker.advance(Duration.ofMillis(100));
    return result;
  }

  @Test
  void promptLookup_givesTheNewAddress_orTheLastOneIfItFails() throws Exception {
    assertThat(promptly(1)).isCompletedWithValue(result(1, Status.CURRENT));
    assertThat(promptly(2)).isCompletedWithValue(result(2, Status.CURRENT));
    assertThat(promptly(NO_RECORD)).isCompletedWithValue(result(2, Status.UNRESOLVABLE));
    assertThat(promptly(3)).isCompletedWithValue(result(3, Status.CURRENT));
  }

  @Test
  void lookupHangs_givesTheKnownAddress_andKeepsTheLateResponse() throws Exception {
    assertThat(promptly(1)).isCompleted();
    ticker.advance(Duration.ofHours(1));

    assertThat(slowly()).isCompletedWithValue(result(1, Status.UNCONFIRMED));
    assertThat(resolver.resolve(HOST)).isCompletedWithValue(result(1, Status.UNCONFIRMED));
    assertThat(lookups).hasSize(1);

    respond(2);
    assertThat(slowly()).isCompletedWithValue(result(2, Status.CURRENT));
  }

  @Test
  void newName_waitsForItsLookup_andAFailureIsNotCached() {
    CompletableFuture<Result> first = slowly();
    assertThat(first).isNotDone();

    respond(NO_RECORD);

    assertThatThrownBy(first::join).hasCauseInstanceOf(UnknownHostException.class);
    assertThat(promptly(1)).isCompleted();
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.199.255,true",
    "::1,true",
    "10.0.0.256,false",
    "1.2.3.4.,false",
    "1.2.3.4.test,false"
  })
  void onlyALiteralAddress_needsNoThread(String host, boolean isLiteral) {
    assertThat(resolver.resolve(host).isDone()).isEqualTo(isLiteral);
  }
}
