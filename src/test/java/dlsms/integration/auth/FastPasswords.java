package dlsms.integration.auth;

/** Real bcrypt at its lowest cost factor. The default cost would take a quarter of the test suite's CPU time. */
public final class FastPasswords {

    /** The hash of password123. */
    public static final String SAMPLE_HASH = "$2b$04$NIkh8usY9iSqyv/vCdJcLeHs9A2tnyTrpMn94.W7KGDc0Vz.kxq/O";

    private static final int COST = 4;

    private FastPasswords() {}

    public static Passwords pool() {
        return new Passwords(1, COST);
    }
}
