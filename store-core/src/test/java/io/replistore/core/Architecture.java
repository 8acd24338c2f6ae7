package io.replistore.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.stream.Stream;

/**
 * The production classes of a module. A rule can only be checked together with a {@link Violation},
 * because a rule that selects the wrong classes passes silently.
 */
public final class Architecture {
  /** Ends the name of a planted package that is not meant to exist. */
  public static final String NEW_PACKAGE = ".unlisted";

  private final List<String> roots;
  private final JavaClasses classes;

  /** Imports the packages under {@code roots}, without tests and relocated libraries. */
  public Architecture(String... roots) {
    this.roots = List.of(roots);
    this.classes =
        new ClassFileImporter()
            .withImportOption(at -> !at.contains("test-classes") && !at.contains("/shaded/"))
            .importPackages(roots);
  }

  /** The three groups of store-core that the client may use, and the public clock. */
  public static DescribedPredicate<JavaClass> sharedWithClient() {
    return resideInAnyPackage(
        "io.replistore.core.internal.frontend..",
        "io.replistore.core.internal.recipes..",
        "io.replistore.core.internal.common..",
        "io.replistore.core.time");
  }

  /** Unlike ArchUnit's {@code callMethod}, this also matches method references and subclasses. */
  public static DescribedPredicate<JavaAccess<?>> memberOf(Class<?> owner, String... names) {
    List<String> members = List.of(names);
    return describe(
        "the target is " + members + " of " + owner.getName(),
        access ->
            members.contains(access.getName()) && access.getTargetOwner().isAssignableTo(owner));
  }

  /** Checks that {@code rule} accepts the production classes, and rejects each violation. */
  public void check(ArchRule rule, Violation first, Violation... others) {
    rule.check(classes);
    Stream.concat(Stream.of(first), Stream.of(others))
        .forEach(violation -> checkRejects(rule, violation));
  }

  /** The production class with that name; throws if there is none. */
  JavaClass get(String name) {
    return classes.get(name);
  }

  private void checkRejects(ArchRule rule, Violation violation) {
    // Otherwise a rule and its violation could agree on the name of a package that was renamed.
    violation.bodies().keySet().stream()
        .map(Violation::packageOf)
        .filter(name -> roots.stream().anyMatch(name::startsWith) && !name.endsWith(NEW_PACKAGE))
        .forEach(name ->
            assertThat(classes.containPackage(name)).as("package %s exists", name).isTrue());
    assertThat(
            rule.allowEmptyShould(true)
                .evaluate(violation.compile())
                .getFailureReport()
                .getDetails())
        .as("the rule must reject %s", violation)
        .anyMatch(line -> line.contains(violation.culprit()));
  }
}
