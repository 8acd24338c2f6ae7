/**
 * Cluster bootstrap and cluster IDs. Isolates two clusters with the same name, which can arise when
 * members lose their data and bootstrap again.
 */
@NullMarked
package io.replistore.raft.internal.control.bootstrap;

import org.jspecify.annotations.NullMarked;
