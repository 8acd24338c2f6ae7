/**
 * Turns requests into proposals and local reads. {@link RequestProposer} validates a write and
 * builds its command, {@link LocalReader} waits until a read may be served, and {@link
 * ReadYourWrites} delays a remote leader's response. {@link Replication} declares what these
 * classes need from Raft.
 *
 * <p>Invariant: once a caller has a response, every later read on the same member sees at least the
 * revision of that response.
 */
@NullMarked
package io.replistore.core.internal.engine.request;

import org.jspecify.annotations.NullMarked;
