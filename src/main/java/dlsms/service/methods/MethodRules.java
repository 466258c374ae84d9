package dlsms.service.methods;

import com.google.protobuf.DescriptorProtos.MethodOptions;
import com.google.protobuf.Descriptors.MethodDescriptor;
import dlsms.wire.library.Library;
import dlsms.wire.v1.MethodRuleProto;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The rules of all public methods, keyed by full method name such as "library.SeatService/GetSeats". The rules in
 * proto/ are loaded on first use, which is slow.
 */
public final class MethodRules {

    /** The default for methods without a rule, so that they are not open to everybody. */
    private static final MethodRule STRICTEST =
            new MethodRule(MethodRule.Effect.WRITES, MethodRule.Callers.STAFF, MethodRule.Time.USUAL);

    private final Map<String, MethodRule> others;

    private MethodRules(Map<String, MethodRule> others) {
        this.others = Map.copyOf(others);
    }

    /** Lazily loads the rules from the options in proto/. */
    private static final class Described {

        static final Map<String, MethodRule> RULES = PublicApi.files()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> ruleOf(method).isPresent())
                .collect(Collectors.toUnmodifiableMap(
                        MethodRules::name, method -> ruleOf(method).orElseThrow()));
    }

    /** @param others the rules of methods that are not defined in proto/ */
    public static MethodRules with(Map<String, MethodRule> others) {
        return new MethodRules(others);
    }

    /** Returns the method's rule, or the strictest rule if it has none. */
    public MethodRule of(String method) {
        return find(method).orElse(STRICTEST);
    }

    /** Returns whether the method has a rule. */
    public boolean has(String method) {
        return find(method).isPresent();
    }

    private Optional<MethodRule> find(String method) {
        return Optional.ofNullable(others.get(method)).or(() -> Optional.ofNullable(Described.RULES.get(method)));
    }

    private static String name(MethodDescriptor method) {
        return method.getService().getFullName() + "/" + method.getName();
    }

    // Reads a method's rule option. The original system's .proto files use a separate option with the same values.
    private static Optional<MethodRule> ruleOf(MethodDescriptor method) {
        MethodOptions options = method.getOptions();
        if (options.hasExtension(MethodRuleProto.rule)) {
            var rule = options.getExtension(MethodRuleProto.rule);
            return Optional.of(rule(rule.getEffect(), rule.getCallers(), rule.getTime()));
        }
        if (options.hasExtension(Library.rule)) {
            var rule = options.getExtension(Library.rule);
            return Optional.of(rule(rule.getEffect(), rule.getCallers(), rule.getTime()));
        }
        return Optional.empty();
    }

    private static MethodRule rule(Enum<?> effect, Enum<?> callers, Enum<?> time) {
        return new MethodRule(
                MethodRule.Effect.valueOf(effect.name()),
                MethodRule.Callers.valueOf(callers.name()),
                MethodRule.Time.valueOf(time.name()));
    }
}
