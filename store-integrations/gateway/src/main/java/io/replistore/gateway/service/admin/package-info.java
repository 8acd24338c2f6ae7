/** The Auth, Cluster, Maintenance and Health services. */
@NullMarked
package io.replistore.gateway.service.admin;

import org.jspecify.annotations.NullMarked;
