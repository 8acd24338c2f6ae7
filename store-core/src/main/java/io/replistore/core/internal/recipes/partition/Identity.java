package io.replistore.core.internal.recipes.partition;

import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a participant across restarts. Its first join deletes the member keys that have
 * it, and never their owner keys: a predecessor that is alive hands over and joins again. Later
 * joins delete nothing, so two live participants cannot remove each other in turns. Confined to the
 * participant's loop.
 */
final class Identity {
  private static final Log log = Slf4jLog.of(Identity.class);

  private final String group;
  private final @Nullable String name;
  private boolean hasJoined;

  Identity(String group, @Nullable String name) {
    this.group = group;
    this.name = name;
  }

  /** Null if the participant has none. */
  @Nullable String name() {
    return name;
  }

  /** The members that a join replaces. */
  List<String> predecessorsIn(GroupState state) {
    return name == null || hasJoined ? List.of() : state.membersWith(name);
  }

  void onJoined() {
    hasJoined = true;
  }

  /** Its member key is gone although it has not left. */
  void onRemoved(GroupState state) {
    if (name != null && !state.membersWith(name).isEmpty()) {
      log.warn(
          "another participant has the same identity; joining again beside it group={} identity={}",
          MessageText.quoted(group),
          MessageText.quoted(String.valueOf(name)));
    }
  }
}
