/** Inspecting and repairing an application's locks, jobs, queues and configurations. */
@NullMarked
package io.replistore.api.admin;

import org.jspecify.annotations.NullMarked;
