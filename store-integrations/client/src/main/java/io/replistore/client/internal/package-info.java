/** The public interfaces of a store, on top of the packages below. Not an API. */
@NullMarked
package io.replistore.client.internal;

import org.jspecify.annotations.NullMarked;
