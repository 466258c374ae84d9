package dlsms.http;

import java.util.Optional;
import java.util.function.Supplier;

/** A value that is computed once, on first use. Concurrent callers block until it is ready. Thread-safe. */
final class LazyValue<T> implements Supplier<T> {

    private final Supplier<T> factory;
    private volatile Optional<T> value = Optional.empty();

    LazyValue(Supplier<T> factory) {
        this.factory = factory;
    }

    @Override
    public T get() {
        Optional<T> current = value;
        return current.isPresent() ? current.get() : compute();
    }

    private synchronized T compute() {
        T computed = value.orElseGet(factory);
        value = Optional.of(computed);
        return computed;
    }
}
