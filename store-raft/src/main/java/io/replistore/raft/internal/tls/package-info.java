/** Loads keys and certificates from files, and reloads them when the files change. */
@NullMarked
package io.replistore.raft.internal.tls;

import org.jspecify.annotations.NullMarked;
