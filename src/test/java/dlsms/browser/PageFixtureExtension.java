package dlsms.browser;

import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.pages.StudentFixture;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/** Implements {@link PageFixture}. */
final class PageFixtureExtension implements BeforeAllCallback, BeforeEachCallback {

    private static final Set<Class<?>> FIELD_TYPES = Set.of(WebNode.class, Browser.class, StudentFixture.class);

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        start(context, true);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        start(context, false);
    }

    private static void start(ExtensionContext context, boolean isStatic) throws Exception {
        List<Field> fields = Stream.of(context.getRequiredTestClass().getDeclaredFields())
                .filter(field -> FIELD_TYPES.contains(field.getType()))
                .filter(field -> Modifier.isStatic(field.getModifiers()) == isStatic)
                .toList();
        if (fields.isEmpty()) {
            return;
        }
        PageFixture wanted = context.getRequiredTestClass().getAnnotation(PageFixture.class);
        var closedInReverseOrder = context.getStore(Namespace.create(PageFixture.class));
        Path folder = Files.createTempDirectory("dlsms-node");
        closedInReverseOrder.put("folder", (AutoCloseable) () -> delete(folder));
        WebNode node = wanted.sampleData() ? WebNode.withSampleData(folder) : WebNode.empty(folder);
        if (wanted.modules()) {
            node.serveModules();
        }
        var browser = new Browser(wanted.width(), wanted.height());
        var student = new StudentFixture(node, browser);
        closedInReverseOrder.put("node and browser", student);
        if (wanted.librarian()) {
            Librarian.signIn(node, browser);
        }
        var values = Map.of(WebNode.class, node, Browser.class, browser, StudentFixture.class, student);
        for (Field field : fields) {
            field.setAccessible(true);
            field.set(context.getTestInstance().orElse(null), values.get(field.getType()));
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
