package io.replistore.simulator;

import static java.util.stream.Collectors.joining;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.device.LaunchHooks;
import io.replistore.simulator.runtime.CodeHooks;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** One start of an application that opens the store of a member itself. */
final class Launch implements LaunchHooks.Observer {
  private final SimulatedMember member;
  private final UnaryOperator<RaftStoreConfig.Builder> options;
  private boolean isOpen;

  Launch(SimulatedMember member, UnaryOperator<RaftStoreConfig.Builder> options) {
    this.member = member;
    this.options = options;
  }

  /** Returns the started application. On the main thread of the member's process. */
  AutoCloseable run(ClusterOptions.Launcher launcher, RaftStoreConfig config) throws Exception {
    LaunchHooks.observe(this);
    AutoCloseable application;
    try {
      application = launcher.launch(argumentsOf(config));
    } catch (Exception e) {
      CodeHooks.handler(); // A kill interrupts the thread.
      throw exitCauseOf(e);
    }
    if (!isOpen) {
      throw new IllegalStateException(
          "the launcher has returned, but the application has not opened a store; pass the"
              + " launcher's arguments on, and do not set replistore.enabled=false");
    }
    return Objects.requireNonNull(
        application, "the launcher has returned null; return what stop() should close");
  }

  private static String[] argumentsOf(RaftStoreConfig config) {
    return new String[] {
      "--replistore.mode=raft",
      "--replistore.cluster=" + config.clusterName(),
      "--replistore.member=" + config.self(),
      "--replistore.address=" + config.selfAddress(),
      "--replistore.peers=" + (config.contacts().isEmpty() ? listOf(config.peers()) : ""),
      "--replistore.join=" + listOf(config.contacts()),
      "--replistore.data-directory=" + config.dataDirectory(),
      "--spring.main.web-application-type=none" // Sockets cannot be simulated.
    };
  }

  private static String listOf(Map<MemberId, String> members) {
    return members.entrySet().stream().map(Object::toString).collect(joining(","));
  }

  /** Frameworks wrap the store's exceptions, which make the process exit and restart. */
  private Exception exitCauseOf(Exception failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof InvalidConfigException && member.disk().drive().failedWrites() == 0) {
        // No fault has caused it, so no restart would help.
        return new IllegalStateException(cause.getMessage(), failure);
      }
      if (cause instanceof StoreException exit) {
        return exit;
      }
    }
    return failure;
  }

  @Override
  public void beforeBuild(RaftStoreConfig.Builder builder) {
    if (!isOpen) {
      var _ = options.apply(builder);
    }
  }

  @Override
  public void afterOpen(ReplicatedStore store) {
    if (!isOpen) {
      isOpen = true;
      member.onOpened(store);
    }
  }
}
