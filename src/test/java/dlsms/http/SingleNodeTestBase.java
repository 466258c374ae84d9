package dlsms.http;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A base class that starts a new node with the sample data for each test. */
public abstract class SingleNodeTestBase {

    public WebNode node;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = WebNode.withSampleData(folder);
    }

    @AfterEach
    void stop() {
        node.close();
    }
}
