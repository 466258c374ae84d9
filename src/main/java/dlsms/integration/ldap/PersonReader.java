package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.RDN;
import com.unboundid.ldap.sdk.SearchResultEntry;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Role;
import dlsms.integration.auth.Person;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Builds a {@link Person} from that person's directory entry. */
final class PersonReader {

    /** The attributes for the account name, in order of preference. In Active Directory, only the first is unique. */
    private static final List<String> ID_ATTRIBUTES = List.of("sAMAccountName", "uid");

    private static final List<String> NAME_ATTRIBUTES = List.of("displayName", "cn");

    private static final String MAIL_ATTRIBUTE = "mail";

    private static final String OBJECT_GUID = "objectGUID";

    /**
     * The attributes that can hold a person's permanent id, in order of preference. An entry may have several: 389
     * Directory Server has nsUniqueId and entryUUID, and FreeIPA also has ipaUniqueID. An upgrade of the directory can
     * add some of them, and the fixed order keeps a person's id the same when that happens.
     */
    private static final List<String> PERMANENT_ID_ATTRIBUTES =
            List.of(OBJECT_GUID, "ipaUniqueID", "nsUniqueId", "entryUUID");

    /**
     * The types of DN component that name the directory as a whole, as in {@code dc=example,dc=org}. Other types, such
     * as {@code ou}, locate an entry within the directory.
     */
    private static final Set<String> ROOT_RDN_TYPES = Set.of("dc", "o", "c", "l", "st");

    private final DN baseDn;
    private final DirectorySettings.AttributeMapping mapping;

    PersonReader(DirectorySettings settings) {
        this.baseDn = settings.servers().baseDn();
        this.mapping = settings.mapping();
    }

    /**
     * Returns the attributes to request. Most directories return the permanent ids only if they are requested by name.
     */
    List<String> requestedAttributes() {
        List<String> attributeNames = new ArrayList<>(
                List.of(PersonEntryFinder.PRINCIPAL_ATTRIBUTE, DirectoryRoleResolver.MEMBER_OF, MAIL_ATTRIBUTE));
        Stream.of(ID_ATTRIBUTES, NAME_ATTRIBUTES, PERMANENT_ID_ATTRIBUTES).forEach(attributeNames::addAll);
        Stream.of(mapping.idAttribute(), mapping.groupAttribute())
                .flatMap(Optional::stream)
                .forEach(attributeNames::add);
        return attributeNames;
    }

    Person read(SearchResultEntry entry, Optional<Role> role) throws LDAPException, AmbiguousIdentityException {
        String id = readStudentId(entry);
        return new Person(
                readPermanentId(entry).map(subject -> new ExternalIdentity(buildIssuerUrl(entry), subject)),
                id,
                firstAttribute(entry, NAME_ATTRIBUTES).map(Attribute::getValue).orElse(id),
                readGroups(entry),
                role,
                firstAttribute(entry, List.of(MAIL_ATTRIBUTE)).map(Attribute::getValue));
    }

    /**
     * Returns the student ID. If the attribute has several values, returns the value that appears in the entry's RDN.
     * Taking the first value would be unreliable, because LDAP values have no order.
     */
    private String readStudentId(SearchResultEntry entry) throws LDAPException, AmbiguousIdentityException {
        List<String> names = mapping.idAttribute().map(List::of).orElse(ID_ATTRIBUTES);
        Attribute id = firstAttribute(entry, names)
                .orElseThrow(() -> new AmbiguousIdentityException("the entry " + entry.getDN() + " has no "
                        + String.join(" or ", names) + ": --ldap-id names the attribute with people's IDs"));
        if (id.size() == 1) {
            return id.getValue();
        }
        RDN name = entry.getRDN();
        for (int i = 0; i < name.getAttributeNames().length; i++) {
            if (name.getAttributeNames()[i].equalsIgnoreCase(id.getBaseName())) {
                return name.getAttributeValues()[i];
            }
        }
        throw new AmbiguousIdentityException("the entry " + entry.getDN() + " has several values of " + id.getName());
    }

    /** Returns the person's groups in alphabetical order, because LDAP values have no order of their own. */
    private Optional<List<String>> readGroups(SearchResultEntry entry) {
        return mapping.groupAttribute()
                .map(name -> firstAttribute(entry, List.of(name)).stream()
                        .flatMap(attribute -> Stream.of(attribute.getValues()))
                        .sorted(String.CASE_INSENSITIVE_ORDER)
                        .toList());
    }

    private static Optional<Attribute> firstAttribute(SearchResultEntry entry, List<String> names) {
        return names.stream()
                .map(entry::getAttribute)
                .filter(each ->
                        each != null && each.size() > 0 && !each.getValue().isBlank())
                .findFirst();
    }

    private static Optional<String> readPermanentId(SearchResultEntry entry) {
        return firstAttribute(entry, PERMANENT_ID_ATTRIBUTES)
                .map(each -> each.getName().equalsIgnoreCase(OBJECT_GUID)
                        ? HexFormat.of().formatHex(each.getValueByteArray())
                        : each.getValue());
    }

    /**
     * Returns the directory's base DN as an LDAP URL without a host. Omits subtree components such as {@code ou}, so
     * that people keep their identity when the configured subtree changes.
     */
    private String buildIssuerUrl(SearchResultEntry entry) {
        try {
            DN name = baseDn.isNullDN() ? entry.getParsedDN() : baseDn;
            while (name.getParent() != null && !isRootRdn(name.getRDN())) {
                name = name.getParent();
            }
            return "ldap:///" + name.toNormalizedString();
        } catch (LDAPException e) {
            throw new IllegalStateException(e); // this DN came from the directory, so it is valid
        }
    }

    private static boolean isRootRdn(RDN part) {
        return ROOT_RDN_TYPES.contains(part.getAttributeNames()[0].toLowerCase(Locale.ROOT));
    }
}
