package io.replistore.spring.internal.config.binding;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.SimpleTypeConverter;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.validation.MessageInterpolatorFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.format.support.FormattingConversionService;
import org.springframework.util.ClassUtils;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;

/**
 * Binds with the converters, validators and advisors that the application's {@code
 * ConfigurationProperties} beans get. Spring Boot's own binder for those is not public, and only
 * reads the environment.
 *
 * <p>All beans are looked up in advance, because binding runs on the store's threads, possibly
 * while the context is still starting.
 */
public final class PropertyBinding {
  private final ConfigurableApplicationContext context;
  private final List<ConversionService> conversions;
  private final Decryption decryption;
  private final List<ConfigurationPropertiesBindHandlerAdvisor> advisors;
  private final List<Validator> sharedValidators = new ArrayList<>();

  /** Created for the first {@code Validated} type. */
  @GuardedBy("this")
  private @Nullable Validator beanValidator;

  public PropertyBinding(ConfigurableApplicationContext context) {
    this.context = context;
    PaddedDurations.allowIn(context.getBeanFactory().getConversionService());
    this.decryption = new Decryption(context);
    this.conversions = conversions(context.getBeanFactory());
    this.advisors =
        context
            .getBeanProvider(ConfigurationPropertiesBindHandlerAdvisor.class)
            .orderedStream()
            .toList();
    String name = EnableConfigurationProperties.VALIDATOR_BEAN_NAME;
    if (context.containsBean(name)) {
      sharedValidators.add(context.getBean(name, Validator.class));
    }
  }

  private static List<ConversionService> conversions(ConfigurableListableBeanFactory beans) {
    String name = ConfigurableApplicationContext.CONVERSION_SERVICE_BEAN_NAME;
    if (beans.containsBean(name) && beans.isTypeMatch(name, ConversionService.class)) {
      return List.of(beans.getBean(name, ConversionService.class));
    }
    FormattingConversionService qualified = new FormattingConversionService();
    DefaultConversionService.addCollectionConverters(qualified);
    boolean hasQualified =
        !ApplicationConversionService.addBeans(
                qualified, beans, ConfigurationPropertiesBinding.VALUE)
            .isEmpty();
    return Stream.of(
            hasQualified ? qualified : null,
            beans.getConversionService(),
            ApplicationConversionService.getSharedInstance())
        .filter(Objects::nonNull)
        .toList();
  }

  public PropertySource<?> decrypted(MapPropertySource stored) {
    return decryption.of(stored);
  }

  /** A binder for {@code sources}. */
  public Binder binder(Iterable<PropertySource<?>> sources, BoundValues placeholders) {
    return new Binder(
        ConfigurationPropertySources.from(sources),
        placeholders,
        conversions,
        context.getBeanFactory()::copyRegisteredEditorsTo,
        null,
        null);
  }

  /**
   * A function that creates and validates a {@code type} from the properties below {@code name}.
   */
  public <T> Function<Binder, T> creator(String name, Class<T> type) {
    ConfigurationProperties options =
        AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class);
    Validator[] validators =
        validators(type, AnnotatedElementUtils.hasAnnotation(type, Validated.class));
    return binder -> binder.bindOrCreate(name, Bindable.of(type), handler(options, validators));
  }

  /** The same for a temporary instance. The annotations may come from a {@code Bean} method. */
  public Consumer<Binder> trial(
      Class<?> type, ConfigurationProperties options, boolean isValidated) {
    Validator[] validators = validators(type, isValidated);
    return binder ->
        binder.bindOrCreate(options.prefix(), Bindable.of(type), handler(options, validators));
  }

  /** Whether a binder has a converter or an editor that creates a {@code type} from one text. */
  public boolean convertsText(ResolvableType type) {
    TypeDescriptor target = new TypeDescriptor(type, null, null);
    if (Stream.concat(
            conversions.stream(), Stream.of(ApplicationConversionService.getSharedInstance()))
        .anyMatch(one -> one.canConvert(TypeDescriptor.valueOf(String.class), target))) {
      return true;
    }
    SimpleTypeConverter editors = new SimpleTypeConverter();
    context.getBeanFactory().copyRegisteredEditorsTo(editors);
    return editors.getDefaultEditor(type.toClass()) != null
        || editors.hasCustomEditorForElement(type.toClass(), null)
        || BeanUtils.findEditorByConvention(type.toClass()) != null;
  }

  /** As much of {@link #trial} as is possible without an instance. */
  public BiConsumer<Binder, MutablePropertySources> declarationTrial(
      Class<?> type, ConfigurationProperties options, boolean isValidated) {
    DeclarationCheck.Constraints constraints =
        isValidated && hasBeanValidation()
            ? BeanValidation.constraints(beanValidator())
            : DeclarationCheck.Constraints.NONE;
    return (binder, sources) ->
        new DeclarationCheck(
                binder, ConfigurationPropertySources.from(sources), options, this::advised)
            .check(ConfigurationPropertyName.of(options.prefix()), type, constraints);
  }

  /** Whether a constructor or a validator can reject a {@code type} for a missing property. */
  public boolean mayRequireProperties(Class<?> type, boolean isValidated) {
    return BindConstructorProvider.DEFAULT.getBindConstructor(type, false) != null
        || Stream.of(validators(type, isValidated)).anyMatch(one -> one.supports(type));
  }

  /** Handlers have state, so each binding needs new ones. */
  private BindHandler handler(@Nullable ConfigurationProperties options, Validator[] validators) {
    BindHandler handler = BindHandler.DEFAULT;
    if (options != null && options.ignoreInvalidFields()) {
      handler = new IgnoreErrorsBindHandler(handler);
    }
    if (options != null && !options.ignoreUnknownFields()) {
      handler = new NoUnboundElementsBindHandler(handler, new UnboundElementsSourceFilter());
    }
    return advised(new ValidationBindHandler(handler, validators));
  }

  private BindHandler advised(BindHandler handler) {
    handler = new ListGaps(handler);
    for (ConfigurationPropertiesBindHandlerAdvisor advisor : advisors) {
      handler = advisor.apply(handler);
    }
    return handler;
  }

  private Validator[] validators(Class<?> type, boolean isValidated) {
    List<Validator> validators = new ArrayList<>(sharedValidators);
    if (isValidated && hasBeanValidation()) {
      validators.add(Validator.forType(type, beanValidator()::validate));
    }
    if (Validator.class.isAssignableFrom(type)) {
      validators.add(
          Validator.forType(type, (self, errors) -> ((Validator) self).validate(self, errors)));
    }
    return validators.toArray(Validator[]::new);
  }

  private boolean hasBeanValidation() {
    return ClassUtils.isPresent("jakarta.validation.Validator", context.getClassLoader());
  }

  private synchronized Validator beanValidator() {
    if (beanValidator == null) {
      beanValidator = BeanValidation.validator(context);
    }
    return beanValidator;
  }

  /** A separate class, so that the outer one loads without the Bean Validation API. */
  private static final class BeanValidation {
    static DeclarationCheck.Constraints constraints(Validator validator) {
      var beans = (jakarta.validation.Validator) validator;
      return (type, property, value) -> {
        var declared = beans.getConstraintsForClass(type).getConstraintsForProperty(property);
        // A setter may convert its argument to another type of field.
        if (declared != null && ClassUtils.isAssignableValue(declared.getElementClass(), value)) {
          List<String> violations =
              beans.validateValue(type, property, value).stream()
                  .map(one -> one.getMessage())
                  .sorted()
                  .toList();
          if (!violations.isEmpty()) {
            throw new IllegalArgumentException(String.join(", ", violations));
          }
        }
      };
    }

    static Validator validator(ApplicationContext context) {
      LocalValidatorFactoryBean validator = new LocalValidatorFactoryBean();
      validator.setApplicationContext(context);
      validator.setMessageInterpolator(new MessageInterpolatorFactory(context).getObject());
      validator.afterPropertiesSet();
      return validator;
    }
  }
}
