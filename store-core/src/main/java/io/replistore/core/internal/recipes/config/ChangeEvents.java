package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.runtime.RecipeEvents;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;

/** Logs and counts the changes that a view accepts. Values may be secrets, so they are omitted. */
record ChangeEvents(Bytes prefix, RecipeEvents events) {
  private static final Log log = Slf4jLog.of(ChangeEvents.class);
  private static final int NAMES_MAX = 10;

  void onChanged(ViewUpdate update, ConfigState<?> state) {
    if (update.before().revision().equals(Revision.ZERO) || state.rejected().isPresent()) {
      return;
    }
    List<String> names =
        update.changes().stream()
            .map(change -> ConfigContent.name(prefix, change.key()).utf8())
            .filter(name -> !name.isEmpty())
            .limit(NAMES_MAX)
            .toList();
    if (!names.isEmpty()) {
      events.report(RecipeEvent.CONFIG_CHANGED, () -> log(update, names, state));
    }
  }

  private void log(ViewUpdate update, List<String> names, ConfigState<?> state) {
    if (log.isEnabled(Level.INFO)) {
      Set<String> unread = state.unread();
      log.info(
          "configuration changed prefix={} revision={} names={} unread={}",
          prefix,
          update.after().revision(),
          names.stream().map(MessageText::quoted).toList(),
          names.stream().filter(unread::contains).map(MessageText::quoted).toList());
    }
  }
}
