package io.replistore.gateway.service;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.internal.MemberExtensions;
import java.util.function.Consumer;

/**
 * Adds the member's readiness and disk alarm to the response to a client's probe. A member responds
 * to a probe from its own data, so success alone does not show that it can serve. Never blocks.
 */
public record ProbeHints(Cluster cluster, MemberExtensions member) implements Consumer<Caller> {
  void addTo(Extensions extensions) {
    if (extensions.get(ExtensionNames.UNREADY) != null && !cluster.isReady()) {
      extensions.reply(ExtensionNames.UNREADY, "1");
    }
    if (extensions.get(ExtensionNames.SLOW) != null && member.hasSlowDisk()) {
      extensions.reply(ExtensionNames.SLOW, "1");
    }
  }

  @Override
  public void accept(Caller caller) {
    addTo(caller.extensions());
  }
}
