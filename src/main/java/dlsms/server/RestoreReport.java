package dlsms.server;

import dlsms.core.seat.value.OwnIds;
import dlsms.core.storage.Restore;
import dlsms.integration.language.ShortList;
import java.util.ArrayList;
import java.util.List;

/** Tells the operator what a restore has kept and what is lost. */
final class RestoreReport {

    private static final int NAMES_MAX = 50;

    private static final String KEYS =
            "API keys, screen keys, gate keys, calendar addresses, one-time codes, email links and push subscriptions";

    private RestoreReport() {}

    static String of(Restore.Done done, boolean renewed) {
        Restore.Losses losses = done.losses();
        var lines = new ArrayList<String>();
        lines.add("lost: all changes after " + done.backup().made()
                + ", including new accounts and devices with their keys; queued messages");
        if (renewed) {
            lines.add("lost, because the secrets were renewed: all sessions, " + KEYS);
            list(
                    lines,
                    "programs and devices that need a new key",
                    losses.withdrawn().stream().filter(OwnIds::isProgram).toList());
            lines.add("not renewed: passwords, TLS keys, and the secrets in the nodes' options;"
                    + " replace --jwt-secret-file or DLSMS_JWT_SECRET before the start, if it is set");
        } else {
            lines.add("lost: sessions, unless a token secret is configured; people sign in again");
            lines.add("kept: " + KEYS);
            list(lines, "accounts with keys or codes that stay withdrawn", losses.withdrawn());
            if (!losses.isComplete()) {
                lines.add("keys that were withdrawn after the backup may be valid again: withdraw them again,"
                        + " or restore with --erasures-from or --renew-secrets");
            }
        }
        list(lines, "lost accounts and devices", losses.missing());
        list(
                lines,
                "accounts that have their earlier password, second factor, rights or block again",
                losses.reverted());
        list(lines, "webhooks that are disabled until they are added again", losses.webhooks());
        return String.join("\n", lines);
    }

    private static void list(List<String> lines, String title, List<String> names) {
        if (!names.isEmpty()) {
            lines.add(title + ": " + ShortList.of(names, NAMES_MAX));
        }
    }
}
