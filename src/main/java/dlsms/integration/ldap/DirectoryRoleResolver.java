package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Role;
import dlsms.integration.auth.RoleGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines a person's role in the library from their groups in the directory. A group that shows no members grants
 * nothing, because that is how a directory shows a group whose last member has left.
 */
final class DirectoryRoleResolver {

    /**
     * The attribute of a person's entry that lists their groups. FreeIPA and 389 Directory Server include nested
     * groups.
     */
    static final String MEMBER_OF = "memberOf";

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryRoleResolver.class);

    /** The attributes in which a group lists its members by DN. {@link #MEMBER_UID} lists them by account name. */
    private static final List<String> MEMBER_ATTRIBUTES = List.of("member", "uniqueMember");

    private static final String MEMBER_UID = "memberUid";

    /** LDAP_MATCHING_RULE_TRANSITIVE_EVAL ([MS-ADTS] 3.1.1.3.4.4.3). */
    private static final String TRANSITIVE_MATCHING_RULE = "1.2.840.113556.1.4.1941";

    private final DirectorySettings.AttributeMapping mapping;

    DirectoryRoleResolver(DirectorySettings.AttributeMapping mapping) {
        this.mapping = mapping;
    }

    /**
     * Returns the person's role, or empty if the directory reports an error. The person then keeps their current
     * role.
     *
     * @param connection a connection that may read the groups
     */
    Optional<Role> resolveRole(LDAPConnection connection, SearchResultEntry entry) {
        if (mapping.staffGroup().isEmpty() && mapping.operatorGroup().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Role.of(
                    isMember(connection, entry, mapping.staffGroup()),
                    isMember(connection, entry, mapping.operatorGroup())));
        } catch (LDAPException e) {
            LOG.warn("event=directory-group-unclear why=\"{}\"", e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the person's staff role, or empty if none is configured or the directory reports an error. */
    Optional<Assignment> resolveAssignment(LDAPConnection connection, SearchResultEntry entry) {
        List<RoleGroups.Group> memberships = new ArrayList<>();
        try {
            for (RoleGroups.Group group : mapping.roles().groups()) {
                if (isMember(connection, entry, Optional.of(group.name()))) {
                    memberships.add(group);
                }
            }
        } catch (LDAPException e) {
            LOG.warn("event=directory-group-unclear why=\"{}\"", e.getMessage());
            return Optional.empty();
        }
        return mapping.roles().assignment(memberships::contains);
    }

    private boolean isMember(LDAPConnection connection, SearchResultEntry entry, Optional<String> group)
            throws LDAPException {
        if (group.isEmpty()) {
            return false;
        }
        var groupDn = new DN(group.get());
        String[] groups = entry.getAttributeValues(MEMBER_OF);
        if (groups != null && Stream.of(groups).anyMatch(each -> isSameDn(groupDn, each))) {
            return true;
        }
        var request = new SearchRequest(
                groupDn.toString(), SearchScope.BASE, memberFilter(entry), SearchRequest.NO_ATTRIBUTES);
        return connection.searchForEntry(request) != null;
    }

    private static boolean isSameDn(DN groupDn, String other) {
        try {
            return groupDn.equals(new DN(other));
        } catch (LDAPException e) {
            return false;
        }
    }

    private Filter memberFilter(SearchResultEntry entry) {
        List<Filter> filters = new ArrayList<>();
        MEMBER_ATTRIBUTES.forEach(each -> filters.add(Filter.createEqualityFilter(each, entry.getDN())));
        if (mapping.includesNestedGroups()) {
            filters.add(Filter.createExtensibleMatchFilter(
                    MEMBER_ATTRIBUTES.getFirst(), TRANSITIVE_MATCHING_RULE, false, entry.getDN()));
        }
        Optional.ofNullable(entry.getAttribute("uid"))
                .filter(uid -> uid.size() == 1)
                .map(Attribute::getValue)
                .ifPresent(uid -> filters.add(Filter.createEqualityFilter(MEMBER_UID, uid)));
        return Filter.createORFilter(filters);
    }
}
