package io.replistore.raft.internal.common.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.internal.engine.state.Availability;
import io.replistore.core.internal.engine.state.Availability.Mode;
import io.replistore.raft.internal.common.lifecycle.Lifecycle.Event;
import io.replistore.raft.internal.common.lifecycle.Lifecycle.State;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LifecycleTest {
  private static final Path MANUAL = Path.of("../docs/internals/membership.md");

  /** The diagram draws these as one box. */
  private static final String ACTIVE = "OPENING DECIDING BOOTSTRAPPING JOINING RUNNING";

  private static final String SUSPENDED = "DAMAGED OBSOLETE DISK_FULL RECOVERING";

  private final StoreException first = new UnavailableException("first");
  private final StoreException second = new UnavailableException("second");
  private final ThreadFailures threads = new ThreadFailures();
  private final Lifecycle member = new Lifecycle(MemberId.of("a"), threads);

  private static Lifecycle after(List<Event> events) {
    Lifecycle lifecycle = new Lifecycle(MemberId.of("a"), new ThreadFailures());
    // RESUME applies only after a suspension.
    fire(lifecycle, Event.FILL_DISK);
    fire(lifecycle, Event.REOPEN);
    events.forEach(event -> fire(lifecycle, event));
    return lifecycle;
  }

  private static boolean fire(Lifecycle lifecycle, Event event) {
    return switch (event) {
      case RESUME -> lifecycle.resume(1);
      case DAMAGE, REPLACE, FILL_DISK, FORCE, FAIL, ABORT, CLOSE ->
          lifecycle.fire(event, new StoreClosedException()).isPresent();
      default -> lifecycle.fire(event);
    };
  }

  /** Fires every event in every state that can be reached. */
  private static Set<String> walk() {
    Map<State, List<Event>> paths = new EnumMap<>(Map.of(State.OPENING, List.of()));
    Queue<State> open = new ArrayDeque<>(paths.keySet());
    Set<String> transitions = new TreeSet<>();
    for (State from = open.poll(); from != null; from = open.poll()) {
      for (Event event : Event.values()) {
        Lifecycle lifecycle = after(paths.get(from));
        if (!fire(lifecycle, event)) {
          assertThat(lifecycle.state()).isEqualTo(from);
          continue;
        }
        transitions.add(from + " --> " + lifecycle.state() + ": " + event);
        if (paths.putIfAbsent(
                lifecycle.state(),
                Stream.concat(paths.get(from).stream(), Stream.of(event)).toList())
            == null) {
          open.add(lifecycle.state());
        }
      }
    }
    assertThat(paths.keySet()).containsExactly(State.values());
    return transitions;
  }

  @Test
  void transitions_areExactlyThoseOfTheDiagram() throws IOException {
    Set<String> drawn = new TreeSet<>();
    Matcher arrow =
        Pattern.compile("(\\w+) --> (\\w+): ([A-Z_]+)").matcher(Files.readString(MANUAL));
    while (arrow.find()) {
      for (String from :
          arrow.group(1).replace("Active", ACTIVE).replace("Suspended", SUSPENDED).split(" ", -1)) {
        drawn.add(from + " --> " + arrow.group(2) + ": " + arrow.group(3));
      }
    }

    assertThat(walk()).isEqualTo(drawn);
  }

  @Test
  void stoppedMember_neverRunsAgain() {
    assertThat(walk())
        .filteredOn(
            transition -> transition.startsWith("STOPPED") || transition.startsWith("CLOSED"))
        .containsExactly("STOPPED --> CLOSED: CLOSE");
  }

  @Test
  void suspendedTwice_keepsTheFirstCauseUntilItResumes() {
    member.fire(Event.DAMAGE, first);
    assertThat(member.fire(Event.REPLACE, second)).contains(State.DAMAGED);
    assertThat(member.availability().reportedFailure()).isNull();

    member.fire(Event.REOPEN);
    member.fire(Event.FIND_DATA);
    assertThat(member.availability().rejection()).cause().isSameAs(first);

    member.resume(7);
    assertThat(member.availability())
        .isEqualTo(new Availability(Mode.SERVING, null, false, 1, 1, 7));
  }

  @Test
  void closedAfterAFailure_keepsTheFirstCause() {
    member.fire(Event.FAIL, first);
    member.fire(Event.CLOSE, second);

    assertThat(member.availability().cause()).isSameAs(first);
  }

  @Test
  void overtakenEvents_changeNothing() {
    member.fire(Event.FILL_DISK, first);
    Availability suspended = member.availability();

    assertThat(member.fire(Event.FIND_DATA)).isFalse();
    assertThat(member.fire(Event.FAIL, second)).isEmpty();
    assertThat(member.resume(7)).isFalse();
    assertThat(member.availability()).isEqualTo(suspended);
  }

  @Test
  void threadError_stopsWithoutAnEvent_andOverridesResume() {
    member.fire(Event.FILL_DISK, first);
    member.fire(Event.REOPEN);
    member.fire(Event.FIND_DATA);

    threads.record(new OutOfMemoryError());
    member.resume(7);

    assertThat(member.state()).isEqualTo(State.STOPPED);
    assertThat(member.availability().reportedFailure())
        .hasRootCauseInstanceOf(OutOfMemoryError.class);
  }

  @Test
  void illegalEvent_isLoggedAndIgnored_unlessAFailureOvertookIt() {
    assumeTrue(LoggerFactory.getLogger(Lifecycle.class).isErrorEnabled());
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream original = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      assertThat(member.fire(Event.SETTLE)).isFalse();
      member.fire(Event.FAIL, first);
      member.fire(Event.SETTLE);
    } finally {
      System.setErr(original);
    }

    assertThat(log.toString(UTF_8).lines())
        .filteredOn(line -> line.contains("illegal life cycle event"))
        .singleElement()
        .asString()
        .contains("ERROR", "member=a state=OPENING event=SETTLE");
  }
}
