package dlsms.feature.doctor;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What resolves a finding, if the section of its {@link CheckTopic} is not enough: another section, or a command. A
 * finding ends with its command, so that the rest of the line can be copied into a shell.
 */
public enum Remedy {
    START_NODES("runbook.md#one-or-two-nodes-are-down"),
    RESTORE_QUORUM("runbook.md#loss-of-quorum"),
    RECOVER("runbook.md#permanent-loss-of-most-servers"),
    RESIZE_PODS(
            "running/kubernetes.md#growing-and-shrinking",
            "To make the members match the chart, run: kubectl exec %s -- pod resize %s"),
    RESTORE_PODS("running/kubernetes.md#growing-and-shrinking"),
    RELEASE_UPGRADE(
            "running/upgrading.md#levels-and-rolling-back", "If you won't roll back, run: dlsms upgrade release"),
    ALIGN_OPTIONS("running/options.md"),
    ALIGN_TOKEN_SECRETS("runbook.md#users-are-signed-out-at-random"),
    REDUCE_LOAD("runbook.md#busy-errors"),
    REPLACE_DISK("runbook.md#slow-or-failing-disk"),
    SET_TIME_BACK("runbook.md#cluster-time-is-in-the-future", "Once the clocks are correct, run: dlsms clock set-back"),
    RENEW_CERTIFICATES(
            "runbook.md#certificate-expiry",
            "On the machine where 'dlsms certs' made the folder tls, run: /usr/lib/dlsms/bin/renew-certificates tls"),
    INSTALL_AUTHORITY_KEY(
            "runbook.md#certificate-expiry",
            "Where 'dlsms certs' made the folder tls, run:"
                    + " install -o dlsms -g dlsms -m 600 tls/ca.key %s && systemctl try-restart dlsms-front"),
    RENEW_SECRET("running/kubernetes.md#certificates"),
    RENEW_API_KEY("runbook.md#key-expiry", "For a new key with the same rights, run: dlsms user key %s"),
    ADOPT_KEYS("running/security.md#api-keys", "To give it its rights back, run: dlsms user adopt-keys %s"),
    SCHEDULE_BACKUPS("running/backups.md"),
    SET_OPERATOR_EMAIL("runbook.md#daily-checks"),
    ADD_WEBHOOK_AGAIN("running/messages.md#webhooks"),
    DRAIN_MESSAGE_QUEUE("runbook.md#message-queue-full"),
    TRUST_PROXY("running/install.md#nginx");

    private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9_./:-]+");

    private final String manualSection;
    private final Optional<String> instruction;

    Remedy(String manualSection) {
        this.manualSection = manualSection;
        this.instruction = Optional.empty();
    }

    Remedy(String manualSection, String instruction) {
        this.manualSection = manualSection;
        this.instruction = Optional.of(instruction);
    }

    /** Returns the end of a finding. The arguments are quoted for a shell, because users choose the names. */
    String format(String... arguments) {
        Object[] words = Stream.of(arguments).map(Remedy::quote).toArray();
        return "See docs/" + manualSection
                + instruction
                        .map(text -> " for details. " + text.formatted(words))
                        .orElse("");
    }

    private static String quote(String argument) {
        return PLAIN_WORD.matcher(argument).matches() ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
