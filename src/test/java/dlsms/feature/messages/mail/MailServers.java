package dlsms.feature.messages.mail;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import java.util.Optional;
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

    /** Returns the settings of a node that sends from seats@uni.example, without signing in. */
    public static MailSettings settings(MailSettings.Server server, int mailsPerHour) {
        return settings(server, mailsPerHour, Optional.empty());
    }

    static MailSettings settings(MailSettings.Server server, int mailsPerHour, Optional<Integer> mailsPerMinute) {
        return new MailSettings(
                server,
                Optional.empty(),
                "seats@uni.example",
                Optional.empty(),
                Optional.empty(),
                mailsPerHour,
                mailsPerMinute,
                Optional.empty(),
                new EhloName(Optional.empty(), Optional.empty()),
                Optional.empty(),
                Optional.empty());
    }

    public static ServerSetup setup(String host, String protocol) {
        var setup = new ServerSetup(0, host, protocol);
        setup.setServerStartupTimeout(STARTUP_MILLIS_MAX);
        setup.setStartTlsEnabled(false);
        return setup;
    }
}
