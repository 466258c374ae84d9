package dlsms.browser;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a node and a browser, assigns them to the test class's fields of the types {@code WebNode}, {@link Browser}
 * and {@code StudentFixture}, and closes them afterwards. Static fields are set once, before the {@code @BeforeAll}
 * methods. Instance fields get a new node and browser for each test, before the {@code @BeforeEach} methods.
 */
@ExtendWith(PageFixtureExtension.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface PageFixture {

    /** The window's width. By default, the window has the size of a phone. */
    int width() default 390;

    int height() default 780;

    /** If false, the node has no seats and no accounts. */
    boolean sampleData() default true;

    /** If true, the librarian L1 is created and signed in, and the browser shows the staff page. */
    boolean librarian() default false;

    /** If true, the pages are not bundled; see {@code WebNode.serveModules}. */
    boolean modules() default false;
}
