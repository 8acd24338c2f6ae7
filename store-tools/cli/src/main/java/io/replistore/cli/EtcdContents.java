package io.replistore.cli;

import java.util.List;

/**
 * What an etcd snapshot holds.
 *
 * @param warnings what a migration loses, or cannot check
 */
record EtcdContents(
    long revision,
    long keys,
    long leases,
    int users,
    int roles,
    boolean authEnabled,
    List<String> warnings) {

  /** Prints the contents after {@code heading}, and then the warnings. */
  void print(String heading, Output out) {
    out.line(ByteText.ofMessage(heading) + ", " + keys + " keys at revision " + revision);
    String auth = authEnabled ? "enabled" : "disabled";
    out.line(leases + " leases, " + users + " users, " + roles + " roles; authentication " + auth);
    warnings.forEach(warning -> out.line("warning: " + ByteText.ofMessage(warning)));
  }
}
