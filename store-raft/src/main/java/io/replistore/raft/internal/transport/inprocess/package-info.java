/** A network within one JVM, with fault injection for tests. */
@NullMarked
package io.replistore.raft.internal.transport.inprocess;

import org.jspecify.annotations.NullMarked;
