package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.internal.recipes.Proxies;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.common.notes.Notes;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.jraft.Volume;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import io.replistore.raft.shaded.alipay.sofa.jraft.JRaftServiceFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.RaftMetaStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.SnapshotStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failed open releases all resources, whichever step fails and whatever it throws. */
class OpenFailureTest {
  /**
   * The disk and network interfaces that open calls. Results of these types are intercepted too.
   */
  private static final List<Class<?>> PARTS =
      List.of(
          MemberDisk.class,
          Volume.class,
          Notes.class,
          JRaftServiceFactory.class,
          LogStorage.class,
          RaftMetaStorage.class,
          SnapshotStorage.class,
          Network.class,
          NetworkPort.class);

  @TempDir Path directory;

  /** The number of calls left before the failure. */
  private int callsLeft;

  private final Thread opener = Thread.currentThread();

  @Test
  void open_eachStepFailsWithAnError_releasesResources() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    int steps = 0;
    while (!opens(steps)) {
      int failed = steps;
      await()
          .untilAsserted(() -> assertThat(leftSince(before)).as("after step %d", failed).isEmpty());
      steps++;
    }

    assertThat(steps).isGreaterThan(10);
  }

  /** Opens a member whose calls fail after the first {@code calls}; returns whether it opened. */
  private boolean opens(int calls) {
    callsLeft = calls;
    MemberDisk disk = watched(MemberDisk.class, new MemoryDisk(directory));
    Network network = watched(Network.class, new InProcessNetwork(1));
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("open-failure")
            .self("a", "127.0.0.1:1")
            .dataDirectory(directory)
            .build();
    try {
      RaftMember member =
          RaftMember.open(config, MemberEnvironment.on(disk, network, new PauseGate()));
      callsLeft = Integer.MAX_VALUE;
      member.store().close();
      return true;
    } catch (OutOfMemoryError e) {
      return false;
    }
  }

  private <T> T watched(Class<T> type, Object target) {
    return Proxies.of(
        type,
        type.cast(target),
        (method, args) -> {
          if (Thread.currentThread() == opener && callsLeft-- == 0) {
            throw new OutOfMemoryError("as if for " + method);
          }
          Object response = Proxies.call(target, method, args);
          return PARTS.stream()
              .filter(part ->
                  part.isInstance(response) && method.getReturnType().isAssignableFrom(part))
              .findFirst()
              .<Object>map(part -> watched(part, response))
              .orElse(response);
        });
  }

  private static Set<String> leftSince(Set<Thread> before) {
    Set<String> names = new TreeSet<>();
    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !before.contains(thread) && thread.isAlive())
        .map(Thread::getName)
        .filter(name -> !name.matches("(replistore-raft-shared|awaitility).*"))
        .forEach(names::add);
    return names;
  }
}
