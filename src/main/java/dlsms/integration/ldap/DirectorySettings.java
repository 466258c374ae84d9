package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.naming.ldap.Rdn;

/**
 * Where the university's directory is, and how people are known there.
 *
 * @param people how the entry of a person is found
 * @param details the attributes and groups that say who they are in the library
 * @param budget how many wrong passwords the directory may see
 */
public record DirectorySettings(Servers servers, People people, Details details, Budget budget) {

    /** Stands for what the person typed. */
    public static final String ID = "{}";

    /**
     * The directory's servers. The first one that can be reached is asked.
     *
     * @param urls all with the same base DN
     * @param authority certificates of the authority that signed theirs; empty if Java knows it
     * @param encrypted whether {@code ldap://} must use StartTLS; else it is used if the server can
     */
    public record Servers(List<LDAPURL> urls, Optional<Path> authority, boolean encrypted) {

        /**
         * @param urls {@code ldaps://HOST/BASE}, several with blanks between them
         * @throws IllegalArgumentException if one of them is invalid
         */
        public static Servers of(String urls, Optional<Path> authority, boolean encrypted) {
            List<LDAPURL> servers = new ArrayList<>();
            for (String url : urls.strip().split("\\s+")) {
                servers.add(server(url));
            }
            if (servers.stream().map(LDAPURL::getBaseDN).distinct().count() > 1) {
                throw new IllegalArgumentException("all servers must have the same base DN");
            }
            return new Servers(List.copyOf(servers), authority, encrypted);
        }

        private static LDAPURL server(String url) {
            try {
                if (url.matches("ldaps?://[^/]+(/.*)?")) {
                    return new LDAPURL(url);
                }
            } catch (LDAPException e) {
                throw new IllegalArgumentException("'" + url + "' can't be read: " + e.getMessage(), e);
            }
            throw new IllegalArgumentException("must be ldaps://HOST/BASE, not '" + url + "'");
        }

        DN base() {
            return urls.getFirst().getBaseDN();
        }
    }

    /** How the entry of a person is found. */
    public sealed interface People {}

    /** People sign in under a name that follows from what they type. The directory then says which entry it is. */
    public record ByLogin(String login) implements People {

        /** @param login {@code uid={},ou=people,dc=example,dc=org}, or {@code {}@example.org} */
        public ByLogin {
            requireId("the name to log in with", login);
        }

        String name(String typed) {
            boolean isEntry = DN.isValidDN(login.replace(ID, "x"));
            return login.replace(ID, isEntry ? Rdn.escapeValue(typed) : typed);
        }
    }

    /**
     * The entry is searched for, and then the person signs in as this entry.
     *
     * @param account who may search; empty if everybody may
     * @param filter RFC 4515
     */
    public record BySearch(Optional<SearchAccount> account, String filter) implements People {

        public BySearch {
            requireId("the filter", filter);
            filter(filter, "x");
        }

        /** Creates the filter for what a person typed, which can't change the filter's form. */
        Filter filter(String typed) {
            return filter(filter, typed);
        }

        void signIn(LDAPConnection connection) throws LDAPException {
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

        /** Matches every entry that belongs to somebody. */
        Filter anybody() throws LDAPException {
            return Filter.create(filter.replace(ID, "*"));
        }

        private static Filter filter(String form, String typed) {
            try {
                return Filter.create(form.replace(ID, Filter.encodeValue(typed)));
            } catch (LDAPException e) {
                throw new IllegalArgumentException("the filter '" + form + "' can't be read: " + e.getMessage(), e);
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
     * The attributes and groups that say who a person is in the library.
     *
     * @param id attribute with the ID of the account here; empty if {@link PersonReader} chooses it
     * @param group attribute with the group that has booking rules of its own
     * @param staff DN of the group of the library's staff
     * @param operator DN of the group of those who administer the servers
     * @param nested whether members of groups in these groups count too. Only Active Directory can tell
     */
    public record Details(
            Optional<String> id,
            Optional<String> group,
            Optional<String> staff,
            Optional<String> operator,
            boolean nested) {}

    /**
     * How many wrong passwords for one account the directory may see, so that it doesn't lock the account.
     *
     * @param pause how long there must be none before the count begins anew, as in directories
     */
    public record Budget(int passwordsMax, Duration pause) {}

    private static void requireId(String what, String text) {
        if (!text.contains(ID)) {
            throw new IllegalArgumentException(what + " must have " + ID + " in the place of the ID");
        }
    }

    @Override
    public String toString() {
        return String.join(" ", servers.urls().stream().map(LDAPURL::toString).toList());
    }
}
