package io.replistore.examples.service;

import org.springframework.boot.context.properties.bind.DefaultValue;

/** Configuration that can be changed at runtime. */
interface Flags {
  /** Whether writes to the settings are rejected. */
  boolean frozen();

  /** The flags as they are in the store. */
  record Stored(@DefaultValue("false") boolean frozen) implements Flags {}
}
