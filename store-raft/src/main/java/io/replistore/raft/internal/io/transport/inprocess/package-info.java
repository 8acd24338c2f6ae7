/** A network within one JVM, with fault injection for tests. */
@NullMarked
package io.replistore.raft.internal.io.transport.inprocess;

import org.jspecify.annotations.NullMarked;
