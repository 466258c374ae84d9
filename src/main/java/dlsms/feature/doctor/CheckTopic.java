package dlsms.feature.doctor;

/** The subjects of the checks, in the order in which they are shown. */
public enum CheckTopic {
    NODES("runbook.md#one-or-two-nodes-are-down"),
    DISK("runbook.md#disk-full"),
    MEMORY("runbook.md#heap-full"),
    CLOCKS("runbook.md#clock-skew"),
    CERTIFICATES("runbook.md#certificate-expiry"),
    KEYS("runbook.md#key-expiry"),
    BACKUPS("runbook.md#backup-failed"),
    SIGN_IN("running/sign-in.md#testing-the-settings"),
    SECURITY("running/security.md#who-can-sign-in"),
    EMAIL("running/messages.md#troubleshooting-email"),
    MESSAGES("running/messages.md#troubleshooting-email"),
    PROXIES("running/messages.md#outgoing-proxy"),
    POSTGRESQL("running/postgresql.md#monitoring-and-repair");

    private final String manualSection;

    CheckTopic(String manualSection) {
        this.manualSection = manualSection;
    }

    String manualPath() {
        return "docs/" + manualSection;
    }

    /** Returns a problem that the topic's section of the manual resolves. */
    public Finding problem(String text) {
        return finding(Finding.Severity.PROBLEM, text, "See " + manualPath());
    }

    /** @param arguments the arguments of the remedy's command */
    public Finding problem(String text, Remedy remedy, String... arguments) {
        return finding(Finding.Severity.PROBLEM, text, remedy.format(arguments));
    }

    /** Returns a warning that the topic's section of the manual resolves. */
    public Finding warning(String text) {
        return finding(Finding.Severity.WARNING, text, "See " + manualPath());
    }

    /** @param arguments the arguments of the remedy's command */
    public Finding warning(String text, Remedy remedy, String... arguments) {
        return finding(Finding.Severity.WARNING, text, remedy.format(arguments));
    }

    private Finding finding(Finding.Severity severity, String text, String remedy) {
        return new Finding(this, severity, text + (text.endsWith(".") || text.endsWith("?") ? " " : ". ") + remedy);
    }

    public Finding ok(String text) {
        return new Finding(this, Finding.Severity.OK, text);
    }

    public Finding off(String text) {
        return new Finding(this, Finding.Severity.OFF, text);
    }
}
