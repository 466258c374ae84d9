package dlsms.browser;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The cookies, storage and cache of a window, as in incognito mode. A context is cleared and used again, because its
 * renderer process has loaded the fonts and compiled the scripts that the next test needs.
 */
final class BrowserContext {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** A renderer's memory grows with each window, so a context is not used forever. */
    private static final int WINDOWS_MAX = 8;

    private final DevTools connection;
    private final Object id;

    /** An empty tab that keeps the renderer process alive between two windows. */
    private final ChromiumTab keeper;

    private final String keeperTarget;

    private final Set<String> origins = ConcurrentHashMap.newKeySet();
    private int windows = 1;

    BrowserContext(DevTools connection) {
        this.connection = connection;
        id = connection.call("Target.createBrowserContext", Map.of()).get("browserContextId");
        keeperTarget = (String)
                call("Target.createTarget", Map.of("url", "about:blank")).get("targetId");
        keeper = new ChromiumTab(connection, keeperTarget, _ -> {}, _ -> {});
    }

    Map<?, ?> call(String command, Map<String, ?> parameters) {
        var all = new HashMap<String, Object>(parameters);
        all.put("browserContextId", id);
        return connection.call(command, all);
    }

    /** Notes an origin whose storage must be cleared. Any thread may call this. */
    void visited(String origin) {
        origins.add(origin);
    }

    /** Closes the window's tabs, including those that pages have opened, and waits until they are gone. */
    void closeTabs() {
        // The answer is ignored, because a tab may have closed itself.
        openTabs().forEach(tab -> connection.send(DevTools.NO_SESSION, "Target.closeTarget", Map.of("targetId", tab)));
        await("the tabs are closed")
                .atMost(Duration.ofSeconds(DevTools.ANSWER_SECONDS_MAX))
                .pollInterval(POLL_INTERVAL)
                .until(() -> openTabs().isEmpty());
    }

    private List<String> openTabs() {
        return ((List<?>) connection.call("Target.getTargets", Map.of()).get("targetInfos"))
                .stream()
                        .map(target -> (Map<?, ?>) target)
                        .filter(target ->
                                id.equals(target.get("browserContextId")) && "page".equals(target.get("type")))
                        .map(target -> (String) target.get("targetId"))
                        .filter(target -> !target.equals(keeperTarget))
                        .toList();
    }

    boolean isUsedUp() {
        return windows >= WINDOWS_MAX;
    }

    /** Prepares for the next window: deletes everything that pages have stored, including their service workers. */
    void clear() {
        windows += 1;
        for (String origin : Set.copyOf(origins)) {
            keeper.call("Storage.clearDataForOrigin", Map.of("origin", origin, "storageTypes", "all"));
        }
        origins.clear();
        keeper.call("Network.clearBrowserCache", Map.of());
        call("Storage.clearCookies", Map.of());
    }

    void dispose() {
        keeper.close();
        call("Target.disposeBrowserContext", Map.of());
    }
}
