package dlsms.core.model.value;

/**
 * A command, rule or format that is new since the previous release, and that a cluster uses only once it has the
 * newest {@link Level}. Code asks for the behaviour with {@code has}, and never compares levels.
 *
 * <p>A constant lives for one release: the first commit after a release deletes it, together with the rule that it
 * replaced. The constants are not stored anywhere.
 */
public enum Behaviour {
    /** Administrators can adopt API keys. */
    KEY_ADOPTION(Level.SEVEN),
    /** An import ends the password of a self-registered account. */
    SELF_REGISTRATION_CHECK(Level.SEVEN),
    /** A new cluster has a retention period for names, and a decision to keep them forever is stored. */
    DEFAULT_NAME_RETENTION(Level.SEVEN);

    private final Level level;

    Behaviour(Level level) {
        this.level = level;
    }

    /** Returns the level that introduces the behaviour. */
    public Level level() {
        return level;
    }
}
