/** Which endpoint gets the traffic, with which token, and when a call is retried. */
@NullMarked
package io.replistore.client.internal.route;

import org.jspecify.annotations.NullMarked;
