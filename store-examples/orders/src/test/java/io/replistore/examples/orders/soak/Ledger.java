package io.replistore.examples.orders.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The messages that the service's partners have received, by order or by period. */
record Ledger(Map<String, List<Message>> shipped, Map<String, List<Message>> settled) {
  private static final Duration TICK = Duration.ofSeconds(30);
  private static final Duration CATCH_UP = Duration.ofMinutes(1);

  record Message(Instant time, String id) {}

  static Ledger read(Path file) throws IOException {
    Ledger ledger = new Ledger(new HashMap<>(), new HashMap<>());
    String text = Files.readString(file);
    for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
      String[] field = line.split(" ", 4);
      (field[1].equals("shipped") ? ledger.shipped : ledger.settled)
          .computeIfAbsent(field[2], any -> new ArrayList<>(1))
          .add(new Message(Instant.parse(field[0]), field[3]));
    }
    return ledger;
  }

  static Instant tickAfter(Instant time) {
    return Instant.ofEpochSecond((time.getEpochSecond() / TICK.toSeconds() + 1) * TICK.toSeconds());
  }

  void judge(Set<String> orders, Timeline.Span run, Predicate<Instant> isInFault, Verdict verdict) {
    judge("order", orders, shipped, isInFault, verdict);
    shipped.keySet().stream()
        .filter(id -> !orders.contains(id))
        .forEach(id -> verdict.fail("order: shipped, but never accepted", id));
    List<String> ticks =
        Stream.iterate(tickAfter(run.from()), run::contains, Ledger::tickAfter)
            .map(Instant::toString)
            .toList();
    judge("tick", ticks, settled, isInFault, verdict);
    settled.forEach((due, messages) -> {
      if (messages.get(0).time().isAfter(Instant.parse(due).plus(CATCH_UP))) {
        verdict.fail("tick: late", due + " " + messages);
      }
    });
  }

  /** A fault may repeat a message, but two IDs mean that the work itself was done twice. */
  private static void judge(
      String kind,
      Collection<String> expected,
      Map<String, List<Message>> received,
      Predicate<Instant> isInFault,
      Verdict verdict) {
    int resent = 0;
    for (String subject : expected) {
      List<Message> messages = received.getOrDefault(subject, List.of());
      if (messages.isEmpty()) {
        verdict.fail(kind + ": lost", subject);
      } else if (messages.stream().map(Message::id).distinct().count() > 1) {
        verdict.fail(kind + ": done twice", subject + " " + messages);
      } else if (!messages.stream().skip(1).map(Message::time).allMatch(isInFault)) {
        verdict.fail(kind + ": sent again without a fault", subject + " " + messages);
      } else {
        resent += messages.size() - 1;
      }
    }
    verdict.report(
        "%ss: %d; messages sent again after a fault: %d".formatted(kind, expected.size(), resent));
  }
}
