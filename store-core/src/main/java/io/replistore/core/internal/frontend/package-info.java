/**
 * What members and clients both put around a request. {@link Frontend} builds views, sessions,
 * recipes and scopes on a {@link Backend}, {@link RequestValidator} checks a request, and {@link
 * Callbacks} and {@link BlockingCalls} deliver the result.
 *
 * <p>Invariant: application code never runs on the apply thread or on a client's event loop.
 */
@NullMarked
package io.replistore.core.internal.frontend;

import org.jspecify.annotations.NullMarked;
