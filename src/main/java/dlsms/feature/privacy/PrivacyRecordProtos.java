package dlsms.feature.privacy;

import dlsms.core.model.LibraryDetail;
import dlsms.core.model.User;
import dlsms.core.model.value.Role;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.DataReader;
import dlsms.wire.v1.PrivacyRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Builds the record of processing activities (Article 30 GDPR) from a node's options and the cluster's state. */
final class PrivacyRecordProtos {

    private final Installation installation;
    private final PersonalDataInventory inventory;

    PrivacyRecordProtos(Installation installation, PersonalDataInventory inventory) {
        this.installation = installation;
        this.inventory = inventory;
    }

    PrivacyRecord build(Instant now) {
        return PrivacyRecord.newBuilder()
                .setCreateTime(Convert.timestamp(now))
                .setLibrary(inventory.library().name())
                .setPrivacyUrl(privacyUrl())
                .setNode(installation.node())
                .addAllNodes(inventory.nodes())
                .setPeople(inventory.countPeople(user -> true))
                .setKeeping(PersonalDataProtos.retentionPeriods(inventory.retention()))
                .addAllData(new DataCategoryProtos(installation.servers(), inventory).buildAll())
                .addAllPlaces(new DataLocationProtos(installation, inventory).buildAll())
                .addAllReaders(describeReaders())
                .addAllSafeguards(describeSafeguards())
                .addAllWarnings(collectWarnings())
                .build();
    }

    private String privacyUrl() {
        return inventory.library().library().getOrDefault(LibraryDetail.PRIVACY_URL, "");
    }

    private List<DataReader> describeReaders() {
        List<DataReader> all = new ArrayList<>();
        all.add(reader("students", "Students and other users")
                .setAccounts(inventory.countPeople(user -> !user.isPrivileged()))
                .setSees("They see their own data, and which seats are taken, but never by whom. A guest sees the"
                        + " host's name, and the host sees the name of a guest who has confirmed.")
                .build());
        all.add(reader("branch_staff", "Staff of single branches")
                .setAccounts(inventory.countPeople(user -> user.assignment().isEffectiveFor(user.role())))
                .setSees("They can look up accounts, reservations, waitlist entries and notices."
                        + " Their role may limit this to some branches, or to reports without names.")
                .build());
        all.add(reader("staff", "Staff of the whole library")
                .setAccounts(inventory.countPeople(user -> user.role() == Role.STAFF))
                .setSees("They see all data, and can make backups.")
                .build());
        all.add(reader("operators", "Operators")
                .setAccounts(inventory.countPeople(user -> user.role() == Role.OPERATOR))
                .setSees("They can read the log of changes and make backups, which contain all data.")
                .build());
        all.add(reader("programs", "Programs with the rights of staff or operators")
                .setAccounts(inventory.countPrograms(User::isPrivileged))
                .setSees("They see what people with the same role see.")
                .build());
        all.removeIf(group -> group.getAccounts() == 0);
        all.add(reader("administrators", "Administrators of the servers")
                .setSees("They can read everything on the servers that they run.")
                .build());
        all.add(describePublicAccess());
        return all;
    }

    private DataReader describePublicAccess() {
        return reader("anybody", "Everybody else")
                .setSees(
                        installation.security().allowsUnauthenticated()
                                ? "They see all data if they can reach a node."
                                : "They see no personal data"
                                        + (inventory.hasLoans() ? " but the tickets of draws, which name nobody" : "")
                                        + ". Screens in the hall show no names.")
                .build();
    }

    private static DataReader.Builder reader(String id, String title) {
        return DataReader.newBuilder().setId(id).setTitle(title);
    }

    private List<String> describeSafeguards() {
        Installation.SecurityOptions security = installation.security();
        List<String> all = new ArrayList<>();
        if (security.hasTls() && !security.allowsPlainText()) {
            all.add("Connections to the nodes and between them are encrypted with TLS.");
        }
        if (!security.allowsUnauthenticated()) {
            all.add("Personal data are shown only after a sign-in or with a signed link, and only by role.");
        }
        all.add(
                security.allowsPasswords()
                        ? "Passwords are stored only as bcrypt hashes, and wrong attempts are limited."
                        : "Nobody can sign in with a password that the library stores.");
        if (inventory.nodes().size() > 1) {
            all.add("Each change is stored on a majority of the nodes before it is confirmed.");
        }
        if (!installation.servers().postgres().isEmpty()) {
            all.add("The rows of the audit log are sealed, so that a later change is detected.");
        }
        all.add("The pages load nothing from other sites, and they track nobody.");
        all.add("People see and save their data on the page \"Me\". Staff correct and erase data on the page"
                + " \"People\".");
        return all;
    }

    private List<String> collectWarnings() {
        Installation.SecurityOptions security = installation.security();
        List<String> all = new ArrayList<>();
        if (security.allowsUnauthenticated()) {
            all.add("Callers without a token act as staff (--allow-unauthenticated).");
        }
        if (!security.hasTls()) {
            all.add("The node doesn't encrypt its connections (--tls). A web server in front of it has to do that.");
        } else if (security.allowsPlainText()) {
            all.add("The node also accepts unencrypted connections (--allow-plain-text).");
        }
        if (security.hasPlainMail()) {
            all.add("Mails go to the mail server unencrypted (?tls=off).");
        }
        if (inventory.retention().namesDays() == 0) {
            all.add("No period is set after which names are removed from the history (dlsms retention --keep-names).");
        }
        if (inventory.retention().unusedMonths() == 0) {
            all.add("No period is set after which unused accounts end (dlsms accounts unused).");
        }
        if (privacyUrl().isEmpty()) {
            all.add("The pages have no link to a privacy notice (dlsms library).");
        }
        all.add("DL-SMS doesn't encrypt its data folders. The operating system can do that."
                + " Scheduled backups are encrypted with age if the operator has configured a public key.");
        return all;
    }
}
