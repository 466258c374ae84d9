/**
 * Decides who a user is: accounts, credentials, links to the university, and terms of use.
 *
 * <p>Start with {@link UserRules}.
 */
package dlsms.core.rules.accounts;
