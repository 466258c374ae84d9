package dlsms.feature.privacy;

import dlsms.core.model.LoanLimits;
import dlsms.core.model.Webhook;
import dlsms.integration.auth.Tokens;
import dlsms.wire.v1.DataPlace;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Describes the systems that store or receive personal data. A system without an address is shown as disabled. */
final class DataLocationProtos {

    private final Installation installation;
    private final Installation.Servers servers;
    private final PersonalDataInventory inventory;

    DataLocationProtos(Installation installation, PersonalDataInventory inventory) {
        this.installation = installation;
        this.servers = installation.servers();
        this.inventory = inventory;
    }

    List<DataPlace> buildAll() {
        return Stream.concat(
                        Stream.of(
                                describeNodes(),
                                describePostgres(),
                                describeRedis(),
                                describeMailServer(),
                                describePushServices(),
                                describeWebhooks(),
                                describeSignInServices(),
                                describeBackups(),
                                describeLogs(),
                                describeBrowsers()),
                        Stream.concat(
                                inventory.hasLoans() ? Stream.of(describeDrawPages()) : Stream.empty(),
                                inventory.countPrograms(account -> !account.isErased()) > 0
                                        ? Stream.of(describeRoomDevices())
                                        : Stream.empty()))
                .toList();
    }

    private static DataPlace dataLocation(
            String id, String title, List<String> addresses, String description, String retentionText) {
        var location = DataPlace.newBuilder().setId(id).setTitle(title);
        if (!addresses.isEmpty()) {
            location.setOn(true).addAllAddresses(addresses).setWhat(description).setHowLong(retentionText);
        }
        return location.build();
    }

    private DataPlace describeNodes() {
        String historyLimits = String.format(
                Locale.ROOT,
                "The history of changes has about the newest %,d entries of the log and the events of up to %,d",
                installation.history().logEntriesMax(),
                installation.history().eventEntriesMax());
        int days = inventory.retention().namesDays();
        return dataLocation(
                "nodes",
                "Nodes",
                List.of(installation.node() + ": " + installation.folder()),
                "Each node has all data in its folder. An erased person's details leave its files within an hour.",
                "The periods above apply. " + historyLimits
                        + (days == 0
                                ? ", which can be years in a small library."
                                : ", and drops what is older than " + DataCategoryProtos.pluralize(days, "day") + "."));
    }

    private DataPlace describePostgres() {
        int days = inventory.retention().namesDays();
        return dataLocation(
                "postgresql",
                "PostgreSQL",
                servers.postgres(),
                "It has a copy of accounts, reservations, waitlist entries, loans and applications without"
                        + " passwords and secret keys, and the"
                        + " audit log of all changes.",
                "The copy follows the nodes. "
                        + (days == 0
                                ? "The audit log stays until an administrator deletes it."
                                : "The audit log keeps names for " + DataCategoryProtos.pluralize(days, "day") + ".")
                        + " An erasure takes the person's name and addresses out of it.");
    }

    private DataPlace describeRedis() {
        return dataLocation(
                "redis",
                "Redis",
                servers.redis(),
                "It caches which seats are taken, without saying by whom.",
                "It holds no personal data.");
    }

    private DataPlace describeMailServer() {
        return dataLocation(
                "mail",
                "Mail server",
                servers.mail(),
                "It gets the person's name and mail address, and mails about their seats, loans, tickets and account."
                        + " Mails that ask staff to approve a room contain the answer to the room question.",
                "The mail server and the person's mailbox decide.");
    }

    private DataPlace describePushServices() {
        return dataLocation(
                "push",
                "Push services of browsers",
                servers.push(),
                "For people who allow notifications, the service learns when one is sent, but can't read it. Its"
                        + " company may be in a third country.",
                "The service keeps the encrypted message until it is delivered or out of date.");
    }

    /** Describes the webhooks. Only their hosts are shown, because the rest of a URL may be secret. */
    private DataPlace describeWebhooks() {
        List<String> hosts = inventory.webhooks().stream()
                .filter(Webhook::isEnabled)
                .filter(webhook -> servers.webhookHosts().contains(host(webhook)))
                .map(webhook -> webhook.name() + " at " + host(webhook))
                .toList();
        return dataLocation(
                "webhooks",
                "Webhooks",
                hosts,
                "They get each notice with the person's student ID, name, mail address, language, and reservation or"
                        + " loan. They get no tickets or wishes."
                        + (inventory.webhooks().stream().anyMatch(Webhook::ownActions)
                                ? " Some also get each reservation, check-in and check-out."
                                : ""),
                "The receiving system decides.");
    }

    private static String host(Webhook webhook) {
        return URI.create(webhook.url()).getHost().toLowerCase(Locale.ROOT);
    }

    private DataPlace describeSignInServices() {
        return dataLocation(
                "sign_in",
                "Sign-in services",
                servers.signIn(),
                "They learn who signs in at the library and when, but nothing about seats. A directory also gets the"
                        + " typed password.",
                "The service decides.");
    }

    private DataPlace describeBackups() {
        return dataLocation(
                "backups",
                "Nightly backups",
                installation.backups().stream()
                        .map(folder -> installation.node() + ": " + folder)
                        .toList(),
                "A backup has all data of its moment, also those that were erased later.",
                "The program that writes them decides. The one in the package keeps 14 unless that was changed.");
    }

    private DataPlace describeLogs() {
        return dataLocation(
                "logs",
                "Logs",
                List.of("the output of each node and of the web server in front"),
                "They have network addresses, IDs of accounts with sign-ins and refused calls, and mail addresses that"
                        + " were refused.",
                "The system's journal decides.");
    }

    private DataPlace describeDrawPages() {
        return dataLocation(
                "draws",
                "Public pages of draws",
                List.of("/draw/N on the library's site"),
                "Anybody sees each random ticket with its weight, wishes, rank and place, when and why it left, and the"
                        + " reasons that staff gave. The page names nobody, but somebody who knows who has a place can"
                        + " find that person's ticket.",
                "The tickets are deleted "
                        + DataCategoryProtos.pluralize((int) LoanLimits.RETENTION.toDays(), "day")
                        + " after the allocation's period. Readers may keep copies.");
    }

    /**
     * Describes door locks and room calendars. Their keys are not stored, so it is unknown whether any such device
     * exists. Each device has a program account, so this entry is listed if there is any program account.
     */
    private static DataPlace describeRoomDevices() {
        return dataLocation(
                "room_devices",
                "Door locks and room calendars",
                List.of("any device or calendar service for which an administrator has created a room's key"),
                "A door lock learns whether a card may open its room. A calendar shows when the room is taken, and the"
                        + " hosts' names only if it was created with names.",
                "A calendar drops a name when the reservation is over. Subscribers may keep copies.");
    }

    private DataPlace describeBrowsers() {
        int days = installation.security().staySignedInDays();
        String staySignedInText = days == 0
                ? ""
                : " If a student chooses to stay signed in, a second cookie records the choice, and the session lasts"
                        + " up to " + DataCategoryProtos.pluralize(days, "day") + ". These cookies expire after "
                        + Tokens.PERSISTENT_IDLE_TIMEOUT.toDays() + " days without use.";
        return dataLocation(
                "browsers",
                "Browsers",
                List.of("the person's own device"),
                "It has a cookie with the session, and the person's own reservations for use without a network."
                        + " Staff's devices keep an unfinished round: seat and reservation numbers, without names.",
                "The session lasts " + Tokens.LIFETIME.toHours()
                        + " hours. Signing out deletes the cookie and the reservations." + staySignedInText);
    }
}
