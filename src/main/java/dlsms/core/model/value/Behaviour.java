package dlsms.core.model.value;

/**
 * A command, rule or format that is new since the previous release, and that a cluster uses only once it has the
 * newest {@link Level}. Code asks for the behaviour with {@code has}, and never compares levels.
 *
 * <p>A constant lives for one release: the first commit after a release deletes it, together with the rule that it
 * replaced. The constants are not stored anywhere.
 */
public enum Behaviour {
    ;

    private final Level level;

    Behaviour(Level level) {
        this.level = level;
    }

    /** Returns the level that introduces the behaviour. */
    public Level level() {
        return level;
    }
}
