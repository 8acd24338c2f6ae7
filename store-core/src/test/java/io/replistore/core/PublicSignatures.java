package io.replistore.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Checks which types the public signatures of some packages expose. */
public final class PublicSignatures {
  private PublicSignatures() {}

  /**
   * The public types among {@code exported} may expose only types that satisfy {@code isAllowed}.
   */
  public static ArchRule rule(
      DescribedPredicate<JavaClass> exported, Predicate<JavaClass> isAllowed) {
    return classes()
        .that(exported)
        .and(describe("are reachable", PublicSignatures::isReachable))
        .should(nameOnly(isAllowed));
  }

  /** Whether a type comes from this project or from the JDK. */
  public static boolean isOwn(JavaClass type) {
    JavaClass component = type.getBaseComponentType();
    return component.isPrimitive()
        || component
            .getPackageName()
            .matches("(java|javax|io\\.replistore(?!\\.\\w+\\.shaded))(\\..*)?");
  }

  private static ArchCondition<JavaClass> nameOnly(Predicate<JavaClass> isAllowed) {
    return new ArchCondition<>("name only types that others may see") {
      @Override
      public void check(JavaClass item, ConditionEvents events) {
        report(item.getName(), item.getAllRawSuperclasses(), events);
        report(item.getName(), item.getAllRawInterfaces(), events);
        item.getMembers().stream()
            .filter(PublicSignatures::isVisible)
            .forEach(member -> report(member.getFullName(), involved(member), events));
      }

      private void report(String owner, Collection<JavaClass> types, ConditionEvents events) {
        types.stream()
            .filter(isAllowed.negate())
            .map(type -> owner + " names " + type.getName())
            .forEach(text -> events.add(SimpleConditionEvent.violated(owner, text)));
      }
    };
  }

  /** Whether the type is accessible from other packages. */
  private static boolean isReachable(JavaClass type) {
    return type.getModifiers().contains(JavaModifier.PUBLIC)
        && type.getEnclosingClass().map(PublicSignatures::isReachable).orElse(true);
  }

  private static boolean isVisible(JavaMember member) {
    return member.getModifiers().contains(JavaModifier.PUBLIC)
        || member.getModifiers().contains(JavaModifier.PROTECTED);
  }

  private static Set<JavaClass> involved(JavaMember member) {
    Set<JavaClass> types = new HashSet<>(member.getAllInvolvedRawTypes());
    if (member instanceof JavaCodeUnit code) {
      types.addAll(code.getExceptionTypes());
    }
    return types;
  }
}
