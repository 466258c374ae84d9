package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPSearchException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.RootDSE;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import dlsms.integration.auth.RoleGroups;
import dlsms.integration.auth.SignInCheck;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the settings of the university's directory. */
public final class DirectoryCheck implements SignInCheck {

    private final DirectorySettings settings;
    private final DirectoryConnections connections;

    public DirectoryCheck(DirectorySettings settings) {
        this.settings = settings;
        this.connections = new DirectoryConnections(settings.servers());
    }

    @Override
    public String subject() {
        return "the directory at " + settings;
    }

    @Override
    public Findings run() {
        var found = new Findings();
        try (var opened = connections.open()) {
            if (opened.plainWhy().isEmpty()) {
                found.notes().add("the connection is encrypted");
            } else if (!opened.isLoopback()) {
                found.problems()
                        .add("passwords travel unencrypted, because " + opened.plainWhy()
                                + ". Use ldaps://, or --ldap-ca"
                                + " if the directory's certificate is of the university's own authority");
            }
            if (settings.people() instanceof DirectorySettings.BySearch bySearch) {
                search(bySearch, opened.connection(), found);
            } else {
                found.notes().add("whether people find their entry can only be seen when somebody signs in");
            }
        } catch (LDAPException e) {
            found.problems().add("there is no connection: " + ConnectionFault.explain(e));
        }
        return found;
    }

    private void search(DirectorySettings.BySearch bySearch, LDAPConnection connection, Findings found)
            throws LDAPException {
        try {
            bySearch.signIn(connection);
        } catch (LDAPException e) {
            found.problems().add(e.getMessage() + ". Check --ldap-search-login and its password file");
            return;
        }
        if (!settings.servers().base().isNullDN()
                && entry(connection, settings.servers().base().toString()).isEmpty()) {
            RootDSE root = connection.getRootDSE();
            String[] names = root == null ? null : root.getNamingContextDNs();
            found.problems()
                    .add("the base DN '" + settings.servers().base() + "' doesn't exist, or may not be read"
                            + (names == null ? "" : ". The directory has " + String.join(" and ", names)));
        } else if (findsNobody(bySearch, connection)) {
            found.problems()
                    .add("no name can be found: below '" + settings.servers().base() + "' the search account sees no"
                            + " entry for " + bySearch.filter() + ". Check --ldap-filter, --ldap-id and its rights");
        }
        for (String group : Stream.concat(
                        Stream.of(settings.details().staff(), settings.details().operator())
                                .flatMap(Optional::stream),
                        settings.details().roles().groups().stream().map(RoleGroups.Group::name))
                .toList()) {
            if (entry(connection, group).isEmpty()) {
                found.problems().add("the group '" + group + "' doesn't exist, or may not be read");
            }
        }
    }

    /**
     * Returns whether the filter matches no entry. A search that hits a size or time limit is inconclusive and yields
     * false.
     */
    private boolean findsNobody(DirectorySettings.BySearch bySearch, LDAPConnection connection) throws LDAPException {
        String base = settings.servers().base().toString();
        var request = new SearchRequest(base, SearchScope.SUB, bySearch.anybody(), SearchRequest.NO_ATTRIBUTES);
        request.setSizeLimit(1);
        try {
            return connection.search(request).getEntryCount() == 0;
        } catch (LDAPSearchException e) {
            return false;
        }
    }

    private static Optional<SearchResultEntry> entry(LDAPConnection connection, String name) throws LDAPException {
        try {
            return Optional.ofNullable(connection.getEntry(name, "objectClass"));
        } catch (LDAPException e) {
            if (e.getResultCode() == ResultCode.INSUFFICIENT_ACCESS_RIGHTS
                    || e.getResultCode() == ResultCode.INVALID_DN_SYNTAX) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
