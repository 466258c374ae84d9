package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import dlsms.integration.auth.RoleGroups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.ldap.Rdn;

/**
 * The settings for the university's LDAP directory.
 *
 * @param lookup how a person's entry is found
 * @param mapping the attributes and groups that map to account fields and roles
 * @param failureLimit how many wrong passwords may be sent to the directory
 */
public record DirectorySettings(Servers servers, Lookup lookup, AttributeMapping mapping, FailureLimit failureLimit) {

    /** The placeholder for the ID that the user typed. */
    public static final String ID_PLACEHOLDER = "{}";

    /**
     * The directory's servers. The first reachable one is used.
     *
     * @param all the servers, which have the same base DN
     * @param caFile the file with the CA certificates, or empty for Java's default trust store
     */
    public record Servers(List<Server> all, Optional<Path> caFile) {

        /**
         * @param urls one or more URLs of the form {@code ldaps://HOST/BASE}, separated by spaces
         * @throws IllegalArgumentException if a URL is invalid
         */
        public static Servers of(String urls, Optional<Path> caFile) {
            List<Server> servers =
                    Stream.of(urls.strip().split("\\s+")).map(Server::parse).toList();
            if (servers.stream().map(each -> each.url().getBaseDN()).distinct().count() > 1) {
                throw new IllegalArgumentException("all servers must have the same base DN");
            }
            return new Servers(servers, caFile);
        }

        DN baseDn() {
            return all.getFirst().url().getBaseDN();
        }
    }

    /** @param isPlainText whether the operator has turned TLS off; otherwise {@code ldap://} requires StartTLS */
    public record Server(LDAPURL url, boolean isPlainText) {

        private static final String PLAIN_TEXT_SUFFIX = "?tls=off";

        private static Server parse(String text) {
            boolean isPlainText = text.endsWith(PLAIN_TEXT_SUFFIX);
            String url = isPlainText ? text.substring(0, text.length() - PLAIN_TEXT_SUFFIX.length()) : text;
            if (!url.matches("ldaps?://[^/]+(/.*)?")) {
                throw new IllegalArgumentException("must be ldaps://HOST/BASE, not '" + text + "'");
            }
            if (isPlainText && url.startsWith("ldaps")) {
                throw new IllegalArgumentException("ldaps:// is TLS, so tls=off contradicts it");
            }
            try {
                return new Server(new LDAPURL(url), isPlainText);
            } catch (LDAPException e) {
                throw new IllegalArgumentException("'" + text + "' can't be read: " + e.getMessage(), e);
            }
        }

        @Override
        public String toString() {
            return url + (isPlainText ? PLAIN_TEXT_SUFFIX : "");
        }
    }

    /** The method for finding a person's directory entry. */
    public sealed interface Lookup {}

    /**
     * Finds a person's entry by binding (signing in) to the directory with a name built from the typed ID, and then
     * asking the directory whose entry that is.
     */
    public record ByLogin(String template) implements Lookup {

        /** @param template a template such as {@code uid={},ou=people,dc=example,dc=org} or {@code {}@example.org} */
        public ByLogin {
            requirePlaceholder("the name to log in with", template);
        }

        String bindName(String enteredId) {
            boolean isDn = DN.isValidDN(template.replace(ID_PLACEHOLDER, "x"));
            return template.replace(ID_PLACEHOLDER, isDn ? Rdn.escapeValue(enteredId) : enteredId);
        }
    }

    /**
     * Searches for the person's entry, and then binds as that entry.
     *
     * @param account the account used for searching, or empty for an anonymous search
     * @param filter the search filter template (RFC 4515)
     */
    public record BySearch(Optional<SearchAccount> account, String filter) implements Lookup {

        public BySearch {
            requirePlaceholder("the filter", filter);
            filter(filter, "x");
        }

        /** Creates the search filter for a typed ID. The ID is escaped to prevent LDAP injection. */
        Filter createFilter(String enteredId) {
            return filter(filter, enteredId);
        }

        void bind(LDAPConnection connection) throws LDAPException {
            if (account.isPresent()) {
                try {
                    connection.bind(account.get().name(), account.get().password());
                } catch (LDAPException e) {
                    throw new LDAPException(
                            e.getResultCode(),
                            "the search account " + account.get() + " can't sign in: " + e.getMessage(),
                            e);
                }
            }
        }

        /** Returns a filter that matches every person's entry. */
        Filter wildcardFilter() throws LDAPException {
            return Filter.create(filter.replace(ID_PLACEHOLDER, "*"));
        }

        private static Filter filter(String pattern, String enteredId) {
            try {
                return Filter.create(pattern.replace(ID_PLACEHOLDER, Filter.encodeValue(enteredId)));
            } catch (LDAPException e) {
                throw new IllegalArgumentException("the filter '" + pattern + "' can't be read: " + e.getMessage(), e);
            }
        }
    }

    public record SearchAccount(String name, String password) {

        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * The attributes and groups that map to account fields and roles.
     *
     * @param idAttribute the student ID attribute, or empty to let {@link PersonReader} choose it
     * @param groupAttribute the attribute with the user's group for booking rules
     * @param staffGroup the staff group's DN
     * @param operatorGroup the operator group's DN
     * @param includesNestedGroups whether members of nested groups count too; only Active Directory supports this
     * @param roles the groups of the staff roles, named by DN
     */
    public record AttributeMapping(
            Optional<String> idAttribute,
            Optional<String> groupAttribute,
            Optional<String> staffGroup,
            Optional<String> operatorGroup,
            boolean includesNestedGroups,
            RoleGroups roles) {

        public AttributeMapping(
                Optional<String> id,
                Optional<String> group,
                Optional<String> staff,
                Optional<String> operator,
                boolean nested) {
            this(id, group, staff, operator, nested, RoleGroups.NONE);
        }
    }

    /**
     * The per-account limit on wrong passwords sent to the directory, which prevents account lockouts.
     *
     * @param resetAfter how long after the last wrong password the count is reset, as in a directory's lockout policy
     */
    public record FailureLimit(int failuresMax, Duration resetAfter) {}

    private static void requirePlaceholder(String label, String text) {
        if (!text.contains(ID_PLACEHOLDER)) {
            throw new IllegalArgumentException(label + " must have " + ID_PLACEHOLDER + " in the place of the ID");
        }
    }

    @Override
    public String toString() {
        return String.join(" ", servers.all().stream().map(Server::toString).toList());
    }
}
