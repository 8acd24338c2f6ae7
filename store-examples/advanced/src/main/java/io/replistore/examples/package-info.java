/** Examples with several processes, the gateway, the client or the simulator. */
@NullMarked
package io.replistore.examples;

import org.jspecify.annotations.NullMarked;
