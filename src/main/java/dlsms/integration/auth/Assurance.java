package dlsms.integration.auth;

/** What a sign-in has proved, weakest first. Tokens contain the constants' names. */
public enum Assurance {
    PASSWORD,
    STRONG_PASSWORD,
    /** A strong password and a second factor. A university sign-in counts as this, because the university checks it. */
    SECOND_FACTOR;

    public boolean includes(Assurance other) {
        return compareTo(other) >= 0;
    }
}
