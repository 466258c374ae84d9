package dlsms.server;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes components in reverse order of opening. Not thread-safe. */
final class CloseableStack implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CloseableStack.class);

    private final Deque<AutoCloseable> components = new ArrayDeque<>();

    <T extends AutoCloseable> T register(T component) {
        components.push(component);
        return component;
    }

    /** Closes all components, even if some fail to close. */
    @Override
    public void close() {
        while (!components.isEmpty()) {
            AutoCloseable component = components.pop();
            try {
                component.close();
            } catch (Exception e) {
                LOG.error("event=close-failed part={}", component.getClass().getSimpleName(), e);
            }
        }
    }
}
