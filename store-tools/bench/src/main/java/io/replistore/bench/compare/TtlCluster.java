package io.replistore.bench.compare;

import io.replistore.bench.compare.TtlMember.Request;
import io.replistore.bench.engine.ScratchDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three processes with a {@link TtlMember} and 128 MiB of heap each. */
final class TtlCluster implements AutoCloseable {
  static final int SIZE = 3;

  private final ScratchDirectory scratch = new ScratchDirectory();
  private final String[] addresses = Place.in(scratch.path()).members(SIZE);
  private final ChildProcess[] members = new ChildProcess[SIZE];

  TtlCluster() throws IOException {
    startAll();
  }

  /** Starts all members, and waits until each has written. */
  void startAll() throws IOException {
    for (int member = 0; member < SIZE; member++) {
      start(member);
    }
    onEach(Request.PUT);
  }

  void start(int member) throws IOException {
    List<String> args = new ArrayList<>(List.of(scratch.path().toString(), addresses[member]));
    args.addAll(List.of(addresses));
    List<String> command =
        ChildProcess.javaCommandWithOnly(
            List.of("-Xmx128m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error"),
            TtlMember.class,
            args);
    members[member] = ChildProcess.interactive(command);
  }

  ChildProcess process(int member) {
    return members[member];
  }

  long on(int member, Request request, Object... args) throws IOException {
    return Long.parseLong(members[member].query(line(request, args)));
  }

  /** Runs a request on all members at once. */
  LongSummaryStatistics onEach(Request request, Object... args) throws IOException {
    for (ChildProcess member : members) {
      member.send(line(request, args));
    }
    LongSummaryStatistics responses = new LongSummaryStatistics();
    for (ChildProcess member : members) {
      responses.accept(Long.parseLong(member.receive()));
    }
    return responses;
  }

  private static String line(Request request, Object... args) {
    return request + Stream.of(args).map(arg -> " " + arg).collect(Collectors.joining());
  }

  /** The leader, once all members have caught up. */
  int leader() throws IOException {
    onEach(Request.PUT);
    return (int) on(0, Request.LEADER);
  }

  double cpuMillis() {
    return Stream.of(members)
        .mapToLong(member -> member.handle().info().totalCpuDuration().orElseThrow().toMillis())
        .sum();
  }

  @Override
  public void close() throws InterruptedException {
    for (ChildProcess member : members) {
      member.kill();
    }
    scratch.close();
  }
}
