package io.replistore.gateway.console;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import java.util.List;
import java.util.stream.Stream;

/**
 * The current values of a configuration, or those that a revert would leave.
 *
 * @param revision that of the current values
 * @param edits the difference from the current values, which a page cannot compute from masks
 * @param settings how this member uses the current values; empty for a revert
 */
public record ShownValues(
    Revision revision,
    List<Value> values,
    List<ConfigChange.Edit> edits,
    List<ConfigSetting> settings) {
  public record Value(String name, Bytes value) {}

  public static ShownValues of(
      ConfigVersion<ConfigValues> now, ConfigValues shown, List<ConfigSetting> settings) {
    return new ShownValues(
        now.revision(),
        shown.names().stream()
            .map(name -> new Value(name, shown.find(name).orElseThrow()))
            .toList(),
        Stream.concat(now.value().names().stream(), shown.names().stream())
            .distinct()
            .sorted()
            .filter(name -> !now.value().find(name).equals(shown.find(name)))
            .map(name -> new ConfigChange.Edit(name, now.value().find(name), shown.find(name)))
            .toList(),
        settings);
  }
}
