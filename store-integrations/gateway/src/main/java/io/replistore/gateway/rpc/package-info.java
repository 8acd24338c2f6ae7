/** The gRPC transport. */
@NullMarked
package io.replistore.gateway.rpc;

import org.jspecify.annotations.NullMarked;
