/** The only user of SLF4J. Every layer may use it. */
@NullMarked
package io.replistore.gateway.log;

import org.jspecify.annotations.NullMarked;
