/** Read-only data that the console needs beyond the etcd API. */
@NullMarked
package io.replistore.gateway.console;

import org.jspecify.annotations.NullMarked;
