package dlsms.core.seat.value;

/**
 * What identifies a person at a sign-in service of the university for good, even after a change of name.
 *
 * @param issuer the service, by the name that it has for itself
 * @param subject the person there; never given to somebody else
 */
public record ExternalIdentity(String issuer, String subject) {

    /** Thousands of people share few services, so all have the same object for the name of theirs. */
    public ExternalIdentity {
        issuer = issuer.intern();
    }
}
