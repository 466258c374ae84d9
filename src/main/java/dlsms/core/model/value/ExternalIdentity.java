package dlsms.core.model.value;

/**
 * A person's permanent identity at one of the university's sign-in services. It survives a change of name.
 *
 * @param issuer the name by which the service identifies itself
 * @param subject the person's id at that service, which is never reassigned
 */
public record ExternalIdentity(String issuer, String subject) {

    /** Interns the issuer, because thousands of accounts share a few services. */
    public ExternalIdentity {
        issuer = issuer.intern();
    }
}
