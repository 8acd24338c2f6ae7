/** The Lease service. */
@NullMarked
package io.replistore.gateway.service.lease;

import org.jspecify.annotations.NullMarked;
