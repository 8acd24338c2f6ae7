/** {@code store-server}: a standalone member with a gateway, started like etcd. */
@NullMarked
package io.replistore.server;

import org.jspecify.annotations.NullMarked;
