/** The HTTP/1 endpoints: the JSON API, health and metrics. */
@NullMarked
package io.replistore.gateway.http;

import org.jspecify.annotations.NullMarked;
