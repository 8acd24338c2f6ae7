/** The key-value and lease requests, as futures that complete on the event loop. */
@NullMarked
package io.replistore.client.internal.request;

import org.jspecify.annotations.NullMarked;
