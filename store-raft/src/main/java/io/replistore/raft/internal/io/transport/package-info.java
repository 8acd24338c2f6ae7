/**
 * The transport between members, independent of Raft.
 *
 * <pre>
 * {@link io.replistore.raft.internal.io.transport.call.Peers}: calls with responses and deadlines
 *   {@link io.replistore.raft.internal.io.transport.Network}: connections that carry frames,
 *     in-process with fault injection for tests, or over TCP
 * </pre>
 *
 * <p>Threads: a network has its own threads, which call listeners; a listener never blocks them.
 * Incoming requests run on the executors chosen by the {@link
 * io.replistore.raft.internal.io.transport.call.RequestHandler}.
 */
@NullMarked
package io.replistore.raft.internal.io.transport;

import org.jspecify.annotations.NullMarked;
