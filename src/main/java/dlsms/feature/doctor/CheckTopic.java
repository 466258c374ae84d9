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
    SECURITY("running/security.md#a-strict-installation"),
    EMAIL("running/messages.md#troubleshooting-email"),
    MESSAGES("running/messages.md"),
    PROXIES("runbook.md#health-checks"),
    POSTGRESQL("running/postgresql.md#monitoring-and-repair");

    private final String manualSection;

    CheckTopic(String manualSection) {
        this.manualSection = manualSection;
    }

    String manualPath() {
        return "docs/" + manualSection;
    }

    public Finding problem(String text) {
        return new Finding(this, Finding.Severity.PROBLEM, text);
    }

    public Finding warning(String text) {
        return new Finding(this, Finding.Severity.WARNING, text);
    }

    public Finding ok(String text) {
        return new Finding(this, Finding.Severity.OK, text);
    }

    public Finding off(String text) {
        return new Finding(this, Finding.Severity.OFF, text);
    }
}
