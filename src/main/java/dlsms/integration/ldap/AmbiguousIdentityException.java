package dlsms.integration.ldap;

/**
 * Thrown when the directory accepted a password but doesn't identify its owner unambiguously. The message is for the
 * log.
 */
final class AmbiguousIdentityException extends Exception {

    private static final long serialVersionUID = 1;

    AmbiguousIdentityException(String message) {
        super(message);
    }
}
