package dlsms.feature.messages.mail;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import java.util.stream.Stream;

/** Creates real mail servers on free loopback ports. */
public final class MailServers {

    /** GreenMail's default of two seconds is too short on a busy machine. */
    private static final long STARTUP_MILLIS_MAX = 60_000;

    private MailServers() {}

    public static GreenMail of(String... protocols) {
        return new GreenMail(Stream.of(protocols)
                .map(protocol -> setup("127.0.0.1", protocol))
                .toArray(ServerSetup[]::new));
    }

    public static ServerSetup setup(String host, String protocol) {
        var setup = new ServerSetup(0, host, protocol);
        setup.setServerStartupTimeout(STARTUP_MILLIS_MAX);
        setup.setStartTlsEnabled(false);
        return setup;
    }
}
