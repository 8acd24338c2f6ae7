package io.replistore.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.conditions.ArchConditions.have;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.codeUnits;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks which types the public signatures of some packages expose. */
public final class PublicSignatures {
  private PublicSignatures() {}

  /** Public types and members may reference or extend only types that satisfy {@code isAllowed}. */
  public static void check(JavaClasses packages, Predicate<JavaClass> isAllowed) {
    codeUnits().that().arePublic().or().areProtected().should(nameOnly(isAllowed)).check(packages);
    classes()
        .that()
        .arePublic()
        .should(
            have(
                describe(
                    "only superclasses that others may see",
                    type -> type.getAllRawSuperclasses().stream().allMatch(isAllowed))))
        .check(packages);
  }

  /** Whether a type comes from this project or from the JDK. */
  public static boolean isOwn(JavaClass type) {
    JavaClass component = type.getBaseComponentType();
    return component.isPrimitive()
        || component
            .getPackageName()
            .matches("(java|javax|io\\.replistore(?!\\.raft\\.shaded))(\\..*)?");
  }

  private static ArchCondition<JavaCodeUnit> nameOnly(Predicate<JavaClass> isAllowed) {
    return new ArchCondition<>("name only types that others may see") {
      @Override
      public void check(JavaCodeUnit item, ConditionEvents events) {
        if (isReachable(item.getOwner())) {
          involved(item)
              .filter(isAllowed.negate())
              .map(type -> item.getFullName() + " names " + type.getName())
              .forEach(text -> events.add(SimpleConditionEvent.violated(item, text)));
        }
      }
    };
  }

  /** Whether the type is accessible from other packages. */
  private static boolean isReachable(JavaClass type) {
    return type.getModifiers().contains(JavaModifier.PUBLIC)
        && type.getEnclosingClass().map(PublicSignatures::isReachable).orElse(true);
  }

  private static Stream<JavaClass> involved(JavaCodeUnit item) {
    Stream<JavaType> types =
        Stream.concat(Stream.of(item.getReturnType()), item.getParameterTypes().stream());
    return Stream.concat(
        types.flatMap(type -> type.getAllInvolvedRawTypes().stream()),
        item.getExceptionTypes().stream());
  }
}
