package dlsms.server.config;

import dlsms.feature.messages.mail.EhloName;
import dlsms.feature.messages.mail.MailSettings;
import dlsms.net.tls.ServerTrust;
import dlsms.server.exit.FatalCondition;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Reads the mail server options. */
final class MailOptions {

    private static final int MAILS_PER_HOUR_MAX = 1_000_000;
    private static final int MAILS_PER_MINUTE_MAX = 100_000;

    private static final List<NodeOption> DEPENDENT_OPTIONS = List.of(
            NodeOption.MAIL_PASSWORD_FILE,
            NodeOption.MAIL_OAUTH,
            NodeOption.MAIL_OAUTH_CLIENT,
            NodeOption.MAIL_OAUTH_SECRET_FILE,
            NodeOption.MAIL_FROM,
            NodeOption.MAIL_REPLY_TO,
            NodeOption.MAIL_BOUNCES,
            NodeOption.MAIL_BOUNCES_PASSWORD_FILE,
            NodeOption.MAIL_CA,
            NodeOption.MAIL_EHLO,
            NodeOption.MAIL_PER_HOUR,
            NodeOption.MAIL_PER_MINUTE,
            NodeOption.OPERATOR_EMAIL);

    private final ConfigReader reader;

    MailOptions(ConfigReader reader) {
        this.reader = reader;
    }

    /** Returns the email settings, or empty if no mail server is configured. */
    Optional<MailSettings> read() {
        Optional<MailSettings.Server> server = reader.parse(NodeOption.MAIL_SERVER, MailSettings.Server::parse);
        if (server.isEmpty()) {
            DEPENDENT_OPTIONS.stream()
                    .filter(option -> reader.value(option).isPresent())
                    .findFirst()
                    .ifPresent(option -> {
                        throw FatalCondition.usage(option.flag() + " needs " + NodeOption.MAIL_SERVER.flag());
                    });
        }
        return server.map(this::readSettings);
    }

    private MailSettings readSettings(MailSettings.Server server) {
        String from = reader.value(NodeOption.MAIL_FROM)
                .orElseThrow(() ->
                        FatalCondition.usage(NodeOption.MAIL_SERVER.flag() + " needs " + NodeOption.MAIL_FROM.flag()));
        try {
            return new MailSettings(
                    server,
                    reader.readPassword(NodeOption.MAIL_PASSWORD_FILE, NodeOption.MAIL_SERVER),
                    from,
                    reader.value(NodeOption.MAIL_REPLY_TO),
                    reader.parse(
                                    NodeOption.MAIL_CA,
                                    file -> ServerTrust.fromFile(ConfigReader.parsePath(NodeOption.MAIL_CA, file)))
                            .map(SSLContext::getSocketFactory),
                    reader.number(NodeOption.MAIL_PER_HOUR, 1, MAILS_PER_HOUR_MAX),
                    reader.value(NodeOption.MAIL_PER_MINUTE)
                            .map(text -> reader.number(NodeOption.MAIL_PER_MINUTE, 1, MAILS_PER_MINUTE_MAX)),
                    readBounceMailbox(),
                    new EhloName(
                            reader.value(NodeOption.MAIL_EHLO),
                            SignInOptions.readSiteUrl(reader).map(URI::getHost)),
                    reader.value(NodeOption.OPERATOR_EMAIL),
                    readOAuthClient());
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage("--mail-server and its options: " + e.getMessage());
        }
    }

    private Optional<MailSettings.OAuthClient> readOAuthClient() {
        Optional<String> id = reader.value(NodeOption.MAIL_OAUTH_CLIENT);
        Optional<String> secret = reader.readPassword(NodeOption.MAIL_OAUTH_SECRET_FILE, NodeOption.MAIL_OAUTH);
        boolean hasUrl = reader.value(NodeOption.MAIL_OAUTH).isPresent();
        if (id.isPresent() != hasUrl || secret.isPresent() != hasUrl) {
            throw FatalCondition.usage(
                    "--mail-oauth, --mail-oauth-client and --mail-oauth-secret-file belong together");
        }
        return reader.parse(
                NodeOption.MAIL_OAUTH,
                url -> new MailSettings.OAuthClient(URI.create(url), id.orElseThrow(), secret.orElseThrow()));
    }

    private Optional<MailSettings.Mailbox> readBounceMailbox() {
        Optional<String> password = reader.readPassword(NodeOption.MAIL_BOUNCES_PASSWORD_FILE, NodeOption.MAIL_BOUNCES);
        String missingPasswordMessage =
                NodeOption.MAIL_BOUNCES.flag() + " needs " + NodeOption.MAIL_BOUNCES_PASSWORD_FILE.flag();
        return reader.parse(NodeOption.MAIL_BOUNCES, MailSettings.Server::parseMailbox)
                .map(server -> new MailSettings.Mailbox(
                        server, password.orElseThrow(() -> FatalCondition.usage(missingPasswordMessage))));
    }
}
