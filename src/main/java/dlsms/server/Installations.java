package dlsms.server;

import dlsms.core.storage.LibraryStore;
import dlsms.feature.messages.mail.MailSettings;
import dlsms.feature.privacy.Installation;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.SignInCheck;
import dlsms.server.config.ServerConfig;
import java.util.List;
import java.util.stream.Stream;

/** Describes a node's options for the record of processing activities that the GDPR requires. */
public final class Installations {

    private Installations() {}

    public static Installation of(ServerConfig config) {
        return new Installation(
                config.id().value(),
                config.dataDir().toAbsolutePath().toString(),
                new Installation.HistoryLimits(config.limits().logEntriesMax(), LibraryStore.OUTBOX_ENTRIES_MAX),
                config.externalServices()
                        .backupFolder()
                        .map(folder -> folder.toAbsolutePath().toString()),
                describeServers(config.externalServices(), config.access()),
                securityOptions(config));
    }

    private static Installation.Servers describeServers(
            ServerConfig.ExternalServices external, ServerConfig.Access access) {
        return new Installation.Servers(
                external.postgres().stream()
                        .map(url -> url.toString().replaceFirst("^jdbc:", ""))
                        .toList(),
                external.redis().stream().map(Object::toString).toList(),
                external.mail().stream()
                        .flatMap(Installations::mailServerAddresses)
                        .toList(),
                external.site().isPresent() ? external.pushServices().names() : List.of(),
                external.webhooks().stream()
                        .flatMap(settings -> settings.hosts().stream())
                        .sorted()
                        .toList(),
                access.signInChecks().stream().map(SignInCheck::description).toList());
    }

    private static Stream<String> mailServerAddresses(MailSettings mail) {
        return Stream.concat(
                Stream.of(mail.server().toString()),
                mail.bounceMailbox().stream().map(mailbox -> "returned mails at " + mailbox.server()));
    }

    private static Installation.SecurityOptions securityOptions(ServerConfig config) {
        return new Installation.SecurityOptions(
                config.tls().isPresent(),
                config.tls().filter(ServerConfig.Tls::allowsPlainText).isPresent(),
                config.access().allowUnauthenticated(),
                config.access().passwordScope() != PasswordSignInScope.NOBODY,
                config.externalServices()
                        .mail()
                        .filter(mail -> mail.server().security() == MailSettings.Security.NONE)
                        .isPresent(),
                (int) config.access().staySignedInMax().toDays());
    }
}
