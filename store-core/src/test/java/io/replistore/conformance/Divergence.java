package io.replistore.conformance;

/** The first step at which a store differs from etcd, with the preceding steps. */
final class Divergence extends AssertionError {
  private static final long serialVersionUID = 1L;
  private static final int CONTEXT_STEPS = 10;
  private static final int CONTEXT_CHARS_MAX = 400;

  /** {@code what} describes the difference at the step with this index. */
  Divergence(Transcript transcript, int index, String what) {
    super(report(transcript, index, what));
  }

  private static String report(Transcript transcript, int index, String what) {
    Step step = transcript.steps().get(index);
    StringBuilder report = new StringBuilder();
    report.append(transcript.name()).append(".jsonl.gz, line ").append(step.line()).append(": ");
    report.append(what).append("\nstep: ").append(step.json()).append("\nbefore it:");
    for (Step earlier : transcript.steps().subList(Math.max(0, index - CONTEXT_STEPS), index)) {
      report.append("\n  ").append(earlier.line()).append(": ").append(truncate(earlier));
    }
    return report.toString();
  }

  private static String truncate(Step step) {
    String json = step.json().toString();
    return json.length() > CONTEXT_CHARS_MAX ? json.substring(0, CONTEXT_CHARS_MAX) + "..." : json;
  }
}
