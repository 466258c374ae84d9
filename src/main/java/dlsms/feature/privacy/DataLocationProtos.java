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

    List<DataPlace> all() {
        return Stream.concat(
                        Stream.of(
                                nodes(),
                                postgres(),
                                redis(),
                                mail(),
                                push(),
                                webhooks(),
                                signIn(),
                                backups(),
                                logs(),
                                pages()),
                        Stream.concat(
                                inventory.hasLoans() ? Stream.of(draws()) : Stream.empty(),
                                inventory.countPrograms(account -> !account.isErased()) > 0
                                        ? Stream.of(roomDevices())
                                        : Stream.empty()))
                .toList();
    }

    private static DataPlace place(String id, String title, List<String> addresses, String what, String retentionText) {
        var place = DataPlace.newBuilder().setId(id).setTitle(title);
        if (!addresses.isEmpty()) {
            place.setOn(true).addAllAddresses(addresses).setWhat(what).setHowLong(retentionText);
        }
        return place.build();
    }

    private DataPlace nodes() {
        String historyLimits = String.format(
                Locale.ROOT,
                "The history of changes has about the newest %,d entries of the log and the events of up to %,d",
                installation.history().logEntriesMax(),
                installation.history().eventEntriesMax());
        int days = inventory.retention().namesDays();
        return place(
                "nodes",
                "Nodes",
                List.of(installation.node() + ": " + installation.folder()),
                "Each node has all data in its folder.",
                "The periods above apply. " + historyLimits
                        + (days == 0
                                ? ", which can be years in a small library."
                                : ", and drops what is older than " + DataCategoryProtos.pluralize(days, "day") + "."));
    }

    private DataPlace postgres() {
        int days = inventory.retention().namesDays();
        return place(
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

    private DataPlace redis() {
        return place(
                "redis",
                "Redis",
                servers.redis(),
                "It caches which seats are taken, without saying by whom.",
                "It holds no personal data.");
    }

    private DataPlace mail() {
        return place(
                "mail",
                "Mail server",
                servers.mail(),
                "It gets the person's name and mail address, and mails about their seats, loans, tickets and account."
                        + " Mails that ask staff to approve a room contain the answer to the room question.",
                "The mail server and the person's mailbox decide.");
    }

    private DataPlace push() {
        return place(
                "push",
                "Push services of browsers",
                servers.push(),
                "For people who allow notifications, the service learns when one is sent, but can't read it. Its"
                        + " company may be in a third country.",
                "The service keeps the encrypted message until it is delivered or out of date.");
    }

    /** Describes the webhooks. Only their hosts are shown, because the rest of a URL may be secret. */
    private DataPlace webhooks() {
        List<String> hosts = inventory.webhooks().stream()
                .filter(Webhook::isEnabled)
                .filter(webhook -> servers.webhookHosts().contains(host(webhook)))
                .map(webhook -> webhook.name() + " at " + host(webhook))
                .toList();
        return place(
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

    private DataPlace signIn() {
        return place(
                "sign_in",
                "Sign-in services",
                servers.signIn(),
                "They learn who signs in at the library and when, but nothing about seats. A directory also gets the"
                        + " typed password.",
                "The service decides.");
    }

    private DataPlace backups() {
        return place(
                "backups",
                "Nightly backups",
                installation.backups().stream()
                        .map(folder -> installation.node() + ": " + folder)
                        .toList(),
                "A backup has all data of its moment, also those that were erased later.",
                "The program that writes them decides. The one in the package keeps 14 unless that was changed.");
    }

    private DataPlace logs() {
        return place(
                "logs",
                "Logs",
                List.of("the output of each node and of the web server in front"),
                "They have network addresses, IDs of accounts with sign-ins and refused calls, and mail addresses that"
                        + " were refused.",
                "The system's journal decides.");
    }

    private DataPlace draws() {
        return place(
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
     * Describes door locks and room calendars. Their keys are not stored, so it is unknown whether any exist. They are
     * therefore listed whenever a program account exists.
     */
    private static DataPlace roomDevices() {
        return place(
                "room_devices",
                "Door locks and room calendars",
                List.of("any device or calendar service for which an administrator has created a room's key"),
                "A door lock learns whether a card may open its room. A calendar shows when the room is taken, and the"
                        + " hosts' names only if it was created with names.",
                "A calendar drops a name when the reservation is over. Subscribers may keep copies.");
    }

    private DataPlace pages() {
        int days = installation.security().staySignedInDays();
        String staySignedInText = days == 0
                ? ""
                : " If a student chooses to stay signed in, a second cookie records the choice, and the session lasts"
                        + " up to " + DataCategoryProtos.pluralize(days, "day") + ". These cookies expire after "
                        + Tokens.IDLE_TIMEOUT.toDays() + " days without use.";
        return place(
                "browsers",
                "Browsers",
                List.of("the person's own device"),
                "It has a cookie with the session, and the person's own reservations for use without a network.",
                "The session lasts " + Tokens.LIFETIME.toHours() + " hours. Signing out deletes both."
                        + staySignedInText);
    }
}
