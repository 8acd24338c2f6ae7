/**
 * Members connected over TCP, with or without TLS.
 *
 * <p>A frame is preceded by its length in four bytes. The first message of each side is not a frame
 * but a {@link io.replistore.raft.internal.io.transport.tcp.Handshake}.
 *
 * <p>Threads: one event loop for each member does all reading and writing. Slow work, such as
 * resolving a name or verifying a signature, runs on the other threads of {@link
 * io.replistore.raft.internal.io.transport.tcp.TcpThreads}.
 */
@NullMarked
package io.replistore.raft.internal.io.transport.tcp;

import org.jspecify.annotations.NullMarked;
