/**
 * The etcd API calls, independent of the transport. A call is a {@link
 * io.replistore.gateway.service.Call}; {@link io.replistore.gateway.port.EtcdServices} lists all of
 * them.
 */
@NullMarked
package io.replistore.gateway.service;

import org.jspecify.annotations.NullMarked;
