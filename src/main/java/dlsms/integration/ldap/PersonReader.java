package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.RDN;
import com.unboundid.ldap.sdk.SearchResultEntry;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.Role;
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
    private static final List<String> IDS = List.of("sAMAccountName", "uid");

    private static final List<String> NAMES = List.of("displayName", "cn");

    private static final String MAIL = "mail";

    private static final String OBJECT_GUID = "objectGUID";

    /**
     * The permanent id attributes, in order of preference. FreeIPA has the last three and 389 Directory Server the last
     * two, some only after an upgrade. The fixed order keeps a person's id stable.
     */
    private static final List<String> SUBJECTS = List.of(OBJECT_GUID, "ipaUniqueID", "nsUniqueId", "entryUUID");

    /** The DN components that name the directory itself. Other components locate an entry within it. */
    private static final Set<String> DIRECTORY_PARTS = Set.of("dc", "o", "c", "l", "st");

    private final DN base;
    private final DirectorySettings.Details details;

    PersonReader(DirectorySettings settings) {
        this.base = settings.servers().base();
        this.details = settings.details();
    }

    /**
     * Returns the attributes to request. Most directories return the permanent ids only if they are requested by name.
     */
    List<String> attributes() {
        List<String> all = new ArrayList<>(List.of(PersonEntries.PRINCIPAL, LibraryRoles.GROUPS, MAIL));
        Stream.of(IDS, NAMES, SUBJECTS).forEach(all::addAll);
        Stream.of(details.id(), details.group()).flatMap(Optional::stream).forEach(all::add);
        return all;
    }

    Person person(SearchResultEntry own, Optional<Role> role) throws LDAPException, UnclearException {
        String id = id(own);
        return new Person(
                subject(own).map(subject -> new ExternalIdentity(issuer(own), subject)),
                id,
                first(own, NAMES).map(Attribute::getValue).orElse(id),
                group(own),
                role,
                first(own, List.of(MAIL)).map(Attribute::getValue));
    }

    /**
     * Returns the student ID. If the attribute has several values, which are unordered, uses the value in the entry's
     * RDN.
     */
    private String id(SearchResultEntry own) throws LDAPException, UnclearException {
        List<String> names = details.id().map(List::of).orElse(IDS);
        Attribute id = first(own, names)
                .orElseThrow(() -> new UnclearException("the entry " + own.getDN() + " has no "
                        + String.join(" or ", names) + ": --ldap-id names the attribute with people's IDs"));
        if (id.size() == 1) {
            return id.getValue();
        }
        RDN name = own.getRDN();
        for (int i = 0; i < name.getAttributeNames().length; i++) {
            if (name.getAttributeNames()[i].equalsIgnoreCase(id.getBaseName())) {
                return name.getAttributeValues()[i];
            }
        }
        throw new UnclearException("the entry " + own.getDN() + " has several values of " + id.getName());
    }

    /** Returns the person's group. Returns empty if the attribute has several values, because they are unordered. */
    private Optional<String> group(SearchResultEntry own) {
        return details.group()
                .flatMap(name -> first(own, List.of(name)))
                .filter(value -> value.size() == 1)
                .map(Attribute::getValue);
    }

    private static Optional<Attribute> first(SearchResultEntry own, List<String> names) {
        return names.stream()
                .map(own::getAttribute)
                .filter(each ->
                        each != null && each.size() > 0 && !each.getValue().isBlank())
                .findFirst();
    }

    private static Optional<String> subject(SearchResultEntry own) {
        return first(own, SUBJECTS)
                .map(each -> each.getName().equalsIgnoreCase(OBJECT_GUID)
                        ? HexFormat.of().formatHex(each.getValueByteArray())
                        : each.getValue());
    }

    /**
     * Returns the directory's base DN as an LDAP URL without a host. Omits subtree components such as {@code ou}, so
     * that people keep their identity when the configured subtree changes.
     */
    private String issuer(SearchResultEntry own) {
        try {
            DN name = base.isNullDN() ? own.getParsedDN() : base;
            while (name.getParent() != null && !isDirectoryPart(name.getRDN())) {
                name = name.getParent();
            }
            return "ldap:///" + name.toNormalizedString();
        } catch (LDAPException e) {
            throw new IllegalStateException(e); // this DN came from the directory, so it is valid
        }
    }

    private static boolean isDirectoryPart(RDN part) {
        return DIRECTORY_PARTS.contains(part.getAttributeNames()[0].toLowerCase(Locale.ROOT));
    }
}
