/**
 * Reads a university's list of people, and finds the account that a row of another table refers to.
 *
 * <p>Start with {@link PeopleTable}.
 */
package dlsms.feature.imports.people;
