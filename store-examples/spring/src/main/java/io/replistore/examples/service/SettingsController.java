package io.replistore.examples.service;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The HTTP API for the settings and the cluster's status. */
@RestController
class SettingsController {
  private final KeySpace<String, String> settings;
  private final ServiceRegistry registry;
  private final Flags flags;

  SettingsController(KeySpace<String, String> settings, ServiceRegistry registry, Flags flags) {
    this.settings = settings;
    this.registry = registry;
    this.flags = flags;
  }

  @GetMapping("/settings/{name}")
  ResponseEntity<String> get(@PathVariable String name) {
    return ResponseEntity.of(settings.get(name).map(Entry::value));
  }

  @PutMapping("/settings/{name}")
  ResponseEntity<String> put(@PathVariable String name, @RequestBody String value) {
    if (flags.frozen()) {
      return ResponseEntity.status(HttpStatus.CONFLICT).body("the settings are frozen");
    }
    settings.put(name, value);
    return ResponseEntity.ok(value);
  }

  @GetMapping("/instances")
  List<ServiceInstance> instances() {
    return registry.discover("settings");
  }

  /** The leader failed, or there is none. The write is safe to retry even if it was applied. */
  @ExceptionHandler({UnavailableException.class, IndeterminateException.class})
  ResponseEntity<String> unavailable(StoreException e) {
    return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE).body(e.getMessage());
  }
}
