/** The KV service. */
@NullMarked
package io.replistore.gateway.service.kv;

import org.jspecify.annotations.NullMarked;
