package io.replistore.raft.internal.control.bootstrap;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Rule;
import java.util.List;

/**
 * The fixed inputs of a {@link Bootstrap}.
 *
 * @param founders the other initial members
 * @param base the backup that this member's directory was restored from; 0 for none
 * @param probesDiscovered whether the instances at discovered addresses are asked
 * @param hasBackupTarget whether {@code restoreFrom} applies
 */
record BootstrapSettings(
    Rule rule,
    List<MemberId> founders,
    long base,
    Listening listening,
    boolean probesDiscovered,
    boolean hasBackupTarget) {

  /** {@code listens} is false if the caller knows that no cluster exists. */
  static BootstrapSettings of(RaftStoreConfig config, Members members, long base, boolean listens) {
    Rule rule = rule(config, members, base);
    return new BootstrapSettings(
        rule,
        members.founders().stream()
            .map(MemberEntry::id)
            .filter(id -> !id.equals(members.self()))
            .toList(),
        base,
        rule == Rule.ALONE || (listens && base == 0) ? Listening.of(config, rule) : Listening.NONE,
        config.discovery().isPresent() && rule != Rule.JOIN && rule != Rule.NEVER,
        config.restoreFrom().isPresent() && base == 0);
  }

  boolean mayBootstrap() {
    return rule != Rule.JOIN && rule != Rule.NEVER;
  }

  /** Restoring a backup overrides {@code neverBootstraps}, which only forbids an empty cluster. */
  private static Rule rule(RaftStoreConfig config, Members members, long base) {
    if (members.founders().isEmpty()) {
      return Rule.JOIN;
    }
    if (config.neverBootstraps() && base == 0 && config.restoreFrom().isEmpty()) {
      return Rule.NEVER;
    }
    return members.isAlone() ? Rule.ALONE : Rule.ALL;
  }
}
