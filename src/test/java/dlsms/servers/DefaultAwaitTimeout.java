package dlsms.servers;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Sets Awaitility's default timeout for all tests. JUnit finds this class through META-INF/services. */
public final class DefaultAwaitTimeout implements LauncherSessionListener {

    /** Awaitility's default of ten seconds is too short while other tests share the CPU. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(DEFAULT_TIMEOUT);
    }
}
