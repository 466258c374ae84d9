/**
 * Verifies a password in the university's LDAP directory, and identifies its owner.
 *
 * <p>Start with {@link UniversityDirectory}.
 */
package dlsms.integration.ldap;
