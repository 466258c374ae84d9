package dlsms.feature.privacy;

import dlsms.core.model.LibraryDetail;
import dlsms.service.grpc.Convert;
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
                .addAllData(new DataCategoryProtos(installation, inventory).buildAll())
                .addAllPlaces(new DataLocationProtos(installation, inventory).buildAll())
                .addAllReaders(new DataReaderProtos(installation, inventory).buildAll())
                .addAllSafeguards(describeSafeguards())
                .addAllWarnings(collectWarnings())
                .build();
    }

    private String privacyUrl() {
        return inventory.library().library().getOrDefault(LibraryDetail.PRIVACY_URL, "");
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
            all.add("Callers without a token act as staff in the original API (--allow-unauthenticated).");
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
