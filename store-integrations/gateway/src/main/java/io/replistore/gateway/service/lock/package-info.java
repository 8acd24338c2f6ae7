/** The Lock and Election services. */
@NullMarked
package io.replistore.gateway.service.lock;

import org.jspecify.annotations.NullMarked;
