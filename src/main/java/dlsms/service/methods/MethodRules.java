package dlsms.service.methods;

import com.google.protobuf.DescriptorProtos.MethodOptions;
import com.google.protobuf.Descriptors.MethodDescriptor;
import dlsms.core.model.value.Permission;
import dlsms.wire.library.Library;
import dlsms.wire.v1.MethodRuleProto;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules of all public methods, keyed by full method name such as "library.SeatService/GetSeats". The rules in
 * proto/ are loaded on first use, which is slow.
 */
public final class MethodRules {

    /** The default for methods without a rule, so that they are not open to everybody. */
    private static final MethodRule STRICTEST_RULE = new MethodRule(
            MethodRule.Effect.WRITES,
            MethodRule.Callers.PERMITTED,
            Optional.of(Permission.FULL),
            MethodRule.Time.USUAL,
            false);

    private final Map<String, MethodRule> extraRules;

    private MethodRules(Map<String, MethodRule> extraRules) {
        this.extraRules = Map.copyOf(extraRules);
    }

    /** Lazily loads the rules from the options in proto/. */
    private static final class ProtoRules {

        static final Map<String, MethodRule> RULES = PublicApi.allFiles()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> ruleOf(method).isPresent())
                .collect(Collectors.toUnmodifiableMap(
                        MethodRules::fullName, method -> ruleOf(method).orElseThrow()));
    }

    /** @param extraRules the rules of methods that are not defined in proto/ */
    public static MethodRules withExtraRules(Map<String, MethodRule> extraRules) {
        return new MethodRules(extraRules);
    }

    /** Returns the method's rule, or the strictest rule if it has none. */
    public MethodRule of(String method) {
        return find(method).orElse(STRICTEST_RULE);
    }

    /** Returns whether the method has a rule. */
    public boolean has(String method) {
        return find(method).isPresent();
    }

    private Optional<MethodRule> find(String method) {
        return Optional.ofNullable(extraRules.get(method)).or(() -> Optional.ofNullable(ProtoRules.RULES.get(method)));
    }

    private static String fullName(MethodDescriptor method) {
        return method.getService().getFullName() + "/" + method.getName();
    }

    // Reads a method's rule option. The original system's .proto files use a separate option, without permissions.
    private static Optional<MethodRule> ruleOf(MethodDescriptor method) {
        MethodOptions options = method.getOptions();
        if (options.hasExtension(MethodRuleProto.rule)) {
            var rule = options.getExtension(MethodRuleProto.rule);
            Optional<Permission> permission = Stream.of(Permission.values())
                    .filter(each -> each.name().equals(rule.getPermission().name()))
                    .findFirst();
            return Optional.of(createRule(
                            rule.getEffect(),
                            MethodRule.Callers.valueOf(rule.getCallers().name()),
                            permission,
                            rule.getTime(),
                            false))
                    .filter(methodRule -> rule.hasPermission() || methodRule.callers() == MethodRule.Callers.ANYBODY);
        }
        if (options.hasExtension(Library.rule)) {
            var rule = options.getExtension(Library.rule);
            MethodRule.Callers callers = switch (rule.getCallers()) {
                case ANYBODY -> MethodRule.Callers.ANYBODY;
                case SIGNED_IN -> MethodRule.Callers.SIGNED_IN;
                default -> MethodRule.Callers.PERMITTED;
            };
            Optional<Permission> permission = switch (rule.getCallers()) {
                case ANYBODY -> Optional.empty();
                case SIGNED_IN -> Optional.of(Permission.DESK);
                case OPERATOR -> Optional.of(Permission.OPERATE);
                default -> Optional.of(Permission.FULL);
            };
            return Optional.of(createRule(rule.getEffect(), callers, permission, rule.getTime(), rule.getOriginal()));
        }
        return Optional.empty();
    }

    private static MethodRule createRule(
            Enum<?> effect,
            MethodRule.Callers callers,
            Optional<Permission> permission,
            Enum<?> time,
            boolean isOriginal) {
        return new MethodRule(
                MethodRule.Effect.valueOf(effect.name()),
                callers,
                permission,
                MethodRule.Time.valueOf(time.name()),
                isOriginal);
    }
}
