/** The Watch service. */
@NullMarked
package io.replistore.gateway.service.watch;

import org.jspecify.annotations.NullMarked;
