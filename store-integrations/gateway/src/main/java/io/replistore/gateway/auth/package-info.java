/** Users, roles and permissions. */
@NullMarked
package io.replistore.gateway.auth;

import org.jspecify.annotations.NullMarked;
