package io.replistore.spring.internal.actuator;

import io.replistore.api.admin.Problem;
import io.replistore.api.admin.Problem.Kind;
import io.replistore.api.admin.Problem.Severity;
import io.replistore.api.internal.ProblemCheck;
import io.replistore.api.internal.SensitiveFields;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Presents problems, each with the view that has the details. */
final class Attention {
  /** For each kind, so that many problems of one kind do not hide the others. */
  private static final int PROBLEMS_MAX = 20;

  private Attention() {}

  /**
   * The overview's list, which is the same for every caller. Scripts expect it to be empty for a
   * healthy application.
   */
  static List<Map<String, Object>> of(List<Problem> problems) {
    List<Map<String, Object>> listed = new ArrayList<>();
    Map<String, Integer> counts = new HashMap<>();
    for (Problem problem : problems) {
      if (!isRoutine(problem)) {
        int count = counts.merge(problem.code(), 1, Integer::sum);
        String more =
            count > PROBLEMS_MAX ? " (any further problems of this kind are omitted)" : "";
        if (count <= PROBLEMS_MAX + 1) {
          listed.add(
              new Fields()
                  .put("problem", description(problem, false) + more)
                  .put("see", see(problem))
                  .toMap());
        }
      }
    }
    return listed;
  }

  private static boolean isRoutine(Problem problem) {
    return problem.severity() == Severity.INFO
        && problem.kind() != Kind.JOB_FAILED
        && (problem.kind() != Kind.UNCHECKED
            || ProblemCheck.isHealth(problem)
            || problem.name().equals("keys"));
  }

  /** Has the same fields and values as the gateway's JSON, and {@code see}. */
  static Map<String, Object> json(Problem problem, boolean showsValues) {
    return new Fields()
        .put("kind", problem.kind().name())
        .put("severity", problem.severity().name())
        .put("namespace", problem.namespace())
        .put("name", problem.name())
        .put("recipeKind", problem.recipeKind())
        .put("description", description(problem, showsValues))
        .put("code", problem.code())
        .put("runbook", problem.runbook())
        .put("see", see(problem))
        .toMap();
  }

  private static String description(Problem problem, boolean showsValues) {
    return showsValues || !ProblemCheck.isHealth(problem)
        ? problem.description()
        : SensitiveFields.maskDetails(problem.description());
  }

  private static String see(Problem problem) {
    if (ProblemCheck.isHealth(problem)) {
      return "problems";
    }
    String name = URLEncoder.encode(problem.name(), StandardCharsets.UTF_8);
    String queue = "?name=" + name + "&kind=" + problem.recipeKind().toLowerCase(Locale.ROOT);
    String path =
        switch (problem.kind()) {
          case QUOTA_FILLING -> "usage";
          case LOCK_STUCK -> "locks?name=" + name;
          case JOB_OVERDUE, JOB_FAILED -> "jobs?prefix=" + name;
          case PARTITIONS_UNOWNED -> "partitions?prefix=" + name;
          case DEAD_LETTERS -> "dead-letters" + queue;
          case QUEUE_STALLED -> "claims" + queue;
          case CONFIG_REJECTED, CONFIG_UNREAD -> "configurations?prefix=" + name;
          case CONFIG_CHANGED -> "history?prefix=" + name;
          case UNCHECKED -> name.equals("namespaces") || name.equals("keys") ? "usage" : name;
        };
    String namespace = URLEncoder.encode(problem.namespace(), StandardCharsets.UTF_8);
    return namespace.isEmpty()
        ? path
        : path + (path.contains("?") ? "&" : "?") + "namespace=" + namespace;
  }
}
