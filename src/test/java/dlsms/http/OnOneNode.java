package dlsms.http;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Each test has a node of its own, with the sample data. */
public abstract class OnOneNode {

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
