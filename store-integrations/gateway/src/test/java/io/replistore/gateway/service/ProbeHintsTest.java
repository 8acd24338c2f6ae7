package io.replistore.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.core.internal.recipes.Proxies;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProbeHintsTest {
  private static final Set<String> BOTH = Set.of(ExtensionNames.UNREADY, ExtensionNames.SLOW);

  @Test
  void probe_getsWhatIsWrongWithTheMember() {
    assertThat(replies(BOTH, true, false)).isEmpty();
    assertThat(replies(BOTH, false, false)).containsExactly(ExtensionNames.UNREADY);
    assertThat(replies(BOTH, true, true)).containsExactly(ExtensionNames.SLOW);
  }

  @Test
  void otherRequest_getsNoHint() {
    assertThat(replies(Set.of(), false, true)).isEmpty();
  }

  private Set<String> replies(Set<String> asked, boolean isReady, boolean hasSlowDisk) {
    Extensions extensions = new Extensions(name -> asked.contains(name) ? "1" : null);
    new ProbeHints(
            Proxies.of(Cluster.class, this, (method, args) -> isReady),
            Proxies.of(MemberExtensions.class, this, (method, args) -> hasSlowDisk))
        .addTo(extensions);
    return extensions.replies().keySet();
  }
}
