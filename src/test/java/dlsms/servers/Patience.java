package dlsms.servers;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Sets how long tests wait for a condition unless they say otherwise. JUnit finds it through META-INF/services. */
public final class Patience implements LauncherSessionListener {

    /** Other tests share the cores. Awaitility's own ten seconds are too few then. */
    private static final Duration USUAL = Duration.ofMinutes(1);

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(USUAL);
    }
}
