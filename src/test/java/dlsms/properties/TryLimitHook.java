package dlsms.properties;

import dlsms.tier.Tier;
import java.util.List;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/**
 * Ends each property that states its number of tries after {@link Tier#repetitions} of them. It doesn't lower that
 * number, because jqwik would then generate other inputs from the same seed. jqwik finds this hook through
 * META-INF/services.
 */
public final class TryLimitHook implements AroundTryHook {

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor aTry, List<Object> parameters) {
        TryExecutionResult result = aTry.execute(parameters);
        int tries = context.findAnnotation(Property.class).map(Property::tries).orElse(Property.TRIES_NOT_SET);
        if (tries == Property.TRIES_NOT_SET || !result.isSatisfied()) {
            return result;
        }
        Store<Integer> passed = Store.getOrCreate(TryLimitHook.class, Lifespan.PROPERTY, () -> 0);
        passed.update(count -> count + 1);
        return TryExecutionResult.satisfied(passed.get() >= Tier.repetitions(tries));
    }
}
