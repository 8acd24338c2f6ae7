package io.replistore.gateway.auth;

import io.replistore.api.Bytes;

/**
 * The cluster-wide authentication state.
 *
 * @param isOn whether authentication is enabled
 * @param revision the number of changes to users and roles, plus one
 * @param secret signs tokens; replacing it invalidates all of them. Empty until the first login if
 *     the users came from etcd
 */
record AuthState(boolean isOn, long revision, Bytes secret) {
  /** The state of a store that never had users. */
  static final AuthState NEW = new AuthState(false, 1, Bytes.empty());

  AuthState next() {
    return new AuthState(isOn, revision + 1, secret);
  }
}
