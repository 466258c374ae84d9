package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPSearchException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.extensions.WhoAmIExtendedRequest;
import com.unboundid.ldap.sdk.extensions.WhoAmIExtendedResult;
import java.util.List;
import java.util.Optional;

/** Finds people's directory entries. A name that matches more than one entry is an error. */
final class PersonEntryFinder {

    /** The Active Directory attribute with an entry's domain and account name, as {@code DOMAIN\name}. */
    static final String PRINCIPAL_ATTRIBUTE = "msDS-PrincipalName";

    private static final String DN_PREFIX = "dn:";
    private static final String USER_PREFIX = "u:";

    /** The size limit of a search. Two entries are enough to detect an ambiguous name. */
    private static final int SEARCH_RESULTS_MAX = 2;

    private final LDAPConnection connection;
    private final DN baseDn;
    private final String[] attributes;

    PersonEntryFinder(LDAPConnection connection, DN baseDn, List<String> attributes) {
        this.connection = connection;
        this.baseDn = baseDn;
        this.attributes = attributes.toArray(String[]::new);
    }

    /** Returns the entry that matches the filter, or empty if none does. */
    Optional<SearchResultEntry> findMatching(Filter filter) throws LDAPException, AmbiguousIdentityException {
        var request = new SearchRequest(baseDn.toString(), SearchScope.SUB, filter, attributes);
        request.setSizeLimit(SEARCH_RESULTS_MAX);
        List<SearchResultEntry> found;
        try {
            found = connection.search(request).getSearchEntries();
        } catch (LDAPSearchException e) {
            if (e.getResultCode() != ResultCode.SIZE_LIMIT_EXCEEDED) {
                throw e;
            }
            found = e.getSearchEntries();
        }
        if (found.size() > 1) {
            throw new AmbiguousIdentityException("more than one entry below '" + baseDn + "' matches " + filter);
        }
        return found.stream().findFirst();
    }

    /**
     * Returns the entry of the person to whom the connection is bound. The typed name is not enough to find this entry,
     * because one person's sign-in name may be another person's account name. This method therefore asks the directory
     * with the "Who am I?" operation (RFC 4532).
     *
     * @param loginName the name used for the bind
     */
    SearchResultEntry findBoundEntry(String loginName) throws LDAPException, AmbiguousIdentityException {
        String identity = queryBoundIdentity(loginName);
        if (identity.startsWith(DN_PREFIX)) {
            return findByDn(identity.substring(DN_PREFIX.length()).strip());
        }
        if (identity.startsWith(USER_PREFIX)) {
            return findByAccount(identity.substring(USER_PREFIX.length()));
        }
        throw new AmbiguousIdentityException("the directory accepted the password, but answers to 'Who am I?': '"
                + identity + "'; name a search account with --ldap-search-login");
    }

    /**
     * Returns the connection's authorization identity. If the directory doesn't support "Who am I?" and the bind name
     * is a DN, returns that DN.
     */
    private String queryBoundIdentity(String loginName) throws LDAPException {
        String error;
        try {
            var result = (WhoAmIExtendedResult) connection.processExtendedOperation(new WhoAmIExtendedRequest());
            if (result.getResultCode() == ResultCode.SUCCESS && result.getAuthorizationID() != null) {
                return result.getAuthorizationID();
            }
            error = result.getResultCode().toString();
        } catch (LDAPException e) {
            if (!connection.isConnected()) {
                throw e;
            }
            error = e.getMessage();
        }
        return DN.isValidDN(loginName) ? DN_PREFIX + loginName : error;
    }

    private SearchResultEntry findByDn(String name) throws LDAPException, AmbiguousIdentityException {
        SearchResultEntry found = name.isEmpty() ? null : connection.getEntry(name, attributes);
        if (found == null) {
            throw new AmbiguousIdentityException("people may not read their own entry '" + name
                    + "': allow it, or name a search account with --ldap-search-login");
        }
        return found;
    }

    /**
     * Finds the entry for an Active Directory identity, which is either a domain and account name or a SID ([MS-ADTS]
     * 3.1.1.3.4.2.4).
     */
    private SearchResultEntry findByAccount(String name) throws LDAPException, AmbiguousIdentityException {
        int domainEnd = name.indexOf('\\');
        var found = findMatching(
                        domainEnd < 0
                                ? Filter.createEqualityFilter("objectSid", name)
                                : Filter.createEqualityFilter("sAMAccountName", name.substring(domainEnd + 1)))
                .orElseThrow(() ->
                        new AmbiguousIdentityException(name + " signed in, but has no entry below '" + baseDn + "'"));
        String principal = found.getAttributeValue(PRINCIPAL_ATTRIBUTE);
        // Account names are unique within a domain, but not across a forest.
        if (domainEnd >= 0 && principal != null && !principal.equalsIgnoreCase(name)) {
            throw new AmbiguousIdentityException(name + " signed in, but below the base DN there is only " + principal);
        }
        return found;
    }
}
