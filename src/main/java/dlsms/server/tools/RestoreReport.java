package dlsms.server.tools;

import dlsms.core.backup.Restore;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.integration.language.AbbreviatedList;
import java.util.ArrayList;
import java.util.List;

/** Tells the operator what a restore has kept and what is lost. */
final class RestoreReport {

    private static final int LISTED_NAMES_MAX = 50;

    private static final String KEY_KINDS =
            "API keys, screen keys, gate keys, calendar addresses, one-time codes, email links and push subscriptions";

    private RestoreReport() {}

    static String of(Restore.Summary result, boolean hasRenewedSecrets) {
        Restore.AccessChanges accessChanges = result.accessChanges();
        var lines = new ArrayList<String>();
        lines.add("lost: all changes after " + result.backup().createdAt()
                + ", including new accounts and devices with their keys; queued messages");
        if (hasRenewedSecrets) {
            lines.add("lost, because the secrets were renewed: all sessions, " + KEY_KINDS);
            addList(
                    lines,
                    "programs and devices that need a new key",
                    accessChanges.withdrawnAccounts().stream()
                            .filter(MachineAccountIds::isProgram)
                            .toList());
            lines.add("not renewed: passwords, TLS keys, and the secrets in the nodes' options;"
                    + " replace --jwt-secret-file or DLSMS_JWT_SECRET before the start, if it is set");
        } else {
            lines.add("lost: sessions, unless a token secret is configured; people sign in again");
            lines.add("kept: " + KEY_KINDS);
            addList(lines, "accounts with keys or codes that stay withdrawn", accessChanges.withdrawnAccounts());
            if (!accessChanges.isComplete()) {
                lines.add("keys that were withdrawn after the backup may be valid again: withdraw them again,"
                        + " or restore with --erasures-from or --renew-secrets");
            }
        }
        addList(lines, "lost accounts and devices", accessChanges.missingAccounts());
        addList(
                lines,
                "accounts that have their earlier password, second factor, rights or block again",
                accessChanges.revertedAccounts());
        addList(lines, "webhooks that are disabled until they are added again", accessChanges.disabledWebhooks());
        return String.join("\n", lines);
    }

    private static void addList(List<String> lines, String title, List<String> names) {
        if (!names.isEmpty()) {
            lines.add(title + ": " + AbbreviatedList.of(names, LISTED_NAMES_MAX));
        }
    }
}
