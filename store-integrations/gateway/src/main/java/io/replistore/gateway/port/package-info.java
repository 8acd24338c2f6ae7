/** Connections: admission, protocol detection, and the threads that serve them. */
@NullMarked
package io.replistore.gateway.port;

import org.jspecify.annotations.NullMarked;
