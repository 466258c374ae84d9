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
    public String description() {
        return "the directory at " + settings;
    }

    @Override
    public Findings run() {
        var findings = new Findings();
        try (LDAPConnection connection = connections.open()) {
            if (connection.getSSLSession() != null) {
                findings.notes().add("the connection is encrypted");
            } else if (!connection.getConnectedInetAddress().isLoopbackAddress()) {
                findings.problems().add("passwords travel unencrypted, because the URL ends in ?tls=off");
            }
            if (settings.lookup() instanceof DirectorySettings.BySearch bySearch) {
                checkSearch(bySearch, connection, findings);
            } else {
                findings.notes().add("whether people find their entry can only be seen when somebody signs in");
            }
        } catch (LDAPException e) {
            findings.problems().add("there is no connection: " + LdapConnectionErrors.explain(e));
        }
        return findings;
    }

    private void checkSearch(DirectorySettings.BySearch bySearch, LDAPConnection connection, Findings findings)
            throws LDAPException {
        try {
            bySearch.bind(connection);
        } catch (LDAPException e) {
            findings.problems().add(e.getMessage() + ". Check --ldap-search-login and its password file");
            return;
        }
        if (!settings.servers().baseDn().isNullDN()
                && findEntry(connection, settings.servers().baseDn().toString()).isEmpty()) {
            RootDSE root = connection.getRootDSE();
            String[] namingContexts = root == null ? null : root.getNamingContextDNs();
            findings.problems()
                    .add("the base DN '" + settings.servers().baseDn() + "' doesn't exist, or may not be read"
                            + (namingContexts == null
                                    ? ""
                                    : ". The directory has " + String.join(" and ", namingContexts)));
        } else if (matchesNoEntry(bySearch, connection)) {
            findings.problems()
                    .add("no name can be found: below '" + settings.servers().baseDn() + "' the search account sees no"
                            + " entry for " + bySearch.filter() + ". Check --ldap-filter, --ldap-id and its rights");
        }
        for (String group : Stream.concat(
                        Stream.of(
                                        settings.mapping().staffGroup(),
                                        settings.mapping().operatorGroup())
                                .flatMap(Optional::stream),
                        settings.mapping().roles().groups().stream().map(RoleGroups.Group::name))
                .toList()) {
            if (findEntry(connection, group).isEmpty()) {
                findings.problems().add("the group '" + group + "' doesn't exist, or may not be read");
            }
        }
    }

    /**
     * Returns whether the filter matches no entry. A search that hits a size or time limit is inconclusive and yields
     * false.
     */
    private boolean matchesNoEntry(DirectorySettings.BySearch bySearch, LDAPConnection connection)
            throws LDAPException {
        String base = settings.servers().baseDn().toString();
        var request = new SearchRequest(base, SearchScope.SUB, bySearch.wildcardFilter(), SearchRequest.NO_ATTRIBUTES);
        request.setSizeLimit(1);
        try {
            return connection.search(request).getEntryCount() == 0;
        } catch (LDAPSearchException e) {
            return false;
        }
    }

    private static Optional<SearchResultEntry> findEntry(LDAPConnection connection, String name) throws LDAPException {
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
