/** Serves an application's embedded store to etcd v3 clients. */
@NullMarked
package io.replistore.gateway;

import org.jspecify.annotations.NullMarked;
