package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.state.LibraryState;
import dlsms.service.Call;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** A base class that gives each test a node with the sample data: a new one, unless the test has {@link SharedNode}. */
public abstract class SingleNodeTestBase {

    /**
     * The tests of a class that have this annotation run on the same node. Such a test fails if it changes the state.
     * It must also leave the clock, the routes and the rate limits alone.
     */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    public @interface SharedNode {}

    private static Path sharedFolder;
    private static Optional<WebNode> shared = Optional.empty();

    public WebNode node;

    private Runnable release = () -> {};

    @BeforeAll
    static void createSharedFolder(@TempDir Path folder) {
        sharedFolder = folder;
    }

    @BeforeEach
    void start(TestInfo test, @TempDir Path folder) throws IOException {
        if (test.getTestMethod().orElseThrow().isAnnotationPresent(SharedNode.class)) {
            useSharedNode();
        } else {
            node = WebNode.withSampleData(folder);
            release = () -> node.close();
        }
    }

    private void useSharedNode() throws IOException {
        if (shared.isEmpty()) {
            shared = Optional.of(WebNode.withSampleData(sharedFolder));
        }
        node = shared.orElseThrow();
        long before = stateHash();
        release =
                () -> assertThat(stateHash()).as("the state of the shared node").isEqualTo(before);
    }

    private long stateHash() {
        return node.testNode.gateway.read(Call.bySystem("", Duration.ofMinutes(1)), LibraryState::hash);
    }

    @AfterEach
    void stop() {
        release.run();
    }

    @AfterAll
    static void stopSharedNode() {
        shared.ifPresent(WebNode::close);
        shared = Optional.empty();
    }
}
