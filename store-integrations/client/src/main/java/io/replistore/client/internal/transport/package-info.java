/** Sockets, TLS and name resolution, behind an interface that tests replace. */
@NullMarked
package io.replistore.client.internal.transport;

import org.jspecify.annotations.NullMarked;
