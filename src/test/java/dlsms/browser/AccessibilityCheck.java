package dlsms.browser;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Runs the axe-core accessibility check, skipping screens that have already passed in this JVM. */
final class AccessibilityCheck {

    private static final String AXE = Page.resource("/axe.min.js");

    /**
     * A script that serializes everything that axe's result depends on: the markup, the window, the theme and each
     * element's state. It first waits for transitions to end, because intermediate colours don't matter.
     */
    private static final String SCREEN = """
            const changes = document.getAnimations().filter(each => each.effect.getComputedTiming().endTime < Infinity);
            await Promise.allSettled(changes.map(each => each.finished));
            const state = each => [each.value, each.checked, each.scrollTop, each.scrollLeft,
              each.shadowRoot?.innerHTML, ...[':focus', ':hover', ':modal'].map(css => each.matches(css))].join();
            return [location.pathname, innerWidth, innerHeight, matchMedia('(prefers-color-scheme: dark)').matches,
              matchMedia('print').matches, getComputedStyle(document.documentElement).fontSize,
              document.documentElement.outerHTML, ...testWaits.all('*').map(state)].join();
            """;

    private static final String CHECK = """
            const { violations } = await axe.run(arguments[1] ? arguments[0] : document,
              { resultTypes: ['violations'], ...arguments[1] && { runOnly: [arguments[1]] } });
            return violations.flatMap(({ id, nodes }) => nodes.map(at => `${id}: ${at.html} ${at.failureSummary}`));
            """;

    /** The hashes of the screens that had no violations. */
    private static final Set<UUID> PASSED = ConcurrentHashMap.newKeySet();

    private AccessibilityCheck() {}

    static List<String> of(Page page) {
        UUID screen = screen(page);
        if (PASSED.contains(screen)) {
            return List.of();
        }
        List<String> found = check(page, "html", "");
        if (found.isEmpty() && screen.equals(screen(page))) {
            PASSED.add(screen);
        }
        return found;
    }

    /** Checks a part of the page against one rule. An empty rule checks the whole page against the default rules. */
    static List<String> check(Page page, String css, String rule) {
        if (!Boolean.TRUE.equals(page.run("return 'axe' in window"))) {
            page.evaluate(AXE + ";0");
        }
        return ((List<?>) page.run(CHECK, css, rule))
                .stream().map(Object::toString).toList();
    }

    private static UUID screen(Page page) {
        return UUID.nameUUIDFromBytes(page.run(SCREEN).toString().getBytes(StandardCharsets.UTF_8));
    }
}
