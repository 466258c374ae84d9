package dlsms.integration.auth;

import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.Role;
import dlsms.integration.auth.UniversityAccounts.Refused;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps the claims of a university sign-in service to the fields of an account. */
public final class UniversityClaims {

    /** The default claim mapping. */
    public static final String USUAL = "student_id=preferred_username,name=name";

    private static final Logger LOG = LoggerFactory.getLogger(UniversityClaims.class);

    private static final String STUDENT_ID = "student_id";
    private static final String DOMAIN = "domain";
    private static final String NAME = "name";
    private static final String SUBJECT = "subject";
    private static final String GROUP = "group";
    private static final String EMAIL = "email";
    private static final String STAFF = "staff";
    private static final String OPERATOR = "operator";
    private static final List<String> KEYS = List.of(STUDENT_ID, DOMAIN, NAME, SUBJECT, GROUP, EMAIL, STAFF, OPERATOR);
    private static final List<String> RIGHTS = List.of(STAFF, OPERATOR);

    /** The claim that permanently identifies a person at the service (OpenID Connect Core, section 2). */
    private static final String USUAL_SUBJECT = "sub";

    private final Map<String, String> names;
    private final RoleGroups roles;
    private final String options;

    private UniversityClaims(Map<String, String> names, RoleGroups roles, String options) {
        this.roles = roles;
        this.names = Map.copyOf(names);
        this.options = options;
    }

    /**
     * Parses the value of {@code --oidc-claims}, which overrides {@link #USUAL}.
     *
     * @throws IllegalArgumentException if a part is invalid; the message names that part
     */
    public static UniversityClaims parse(String text) {
        return parse(USUAL, "--oidc-claims and --oidc-scopes", text);
    }

    /**
     * Parses the claim mapping for any sign-in service.
     *
     * @param usual the default mapping, which {@code text} overrides
     * @param options the option names to mention in missing-claim errors
     * @throws IllegalArgumentException if a part is invalid; the message names that part
     */
    public static UniversityClaims parse(String usual, String options, String text) {
        Map<String, String> names = new HashMap<>();
        List<RoleGroups.Group> groups = new ArrayList<>();
        for (String each : (usual + "," + text).split(",")) {
            Optional<RoleGroups.Group> group =
                    RoleGroups.Group.parse(each).filter(found -> found.name().contains(":"));
            if (group.isPresent()) {
                groups.add(group.get());
                continue;
            }
            String[] parts = each.strip().split("=", 2);
            if (parts.length != 2 || !KEYS.contains(parts[0]) || parts[1].isBlank()) {
                throw new IllegalArgumentException("'" + each + "' is none of student_id=CLAIM, domain=DOMAIN,"
                        + " name=CLAIM, subject=CLAIM, group=CLAIM, email=CLAIM, staff=CLAIM:VALUE,"
                        + " operator=CLAIM:VALUE, or ROLE[@BRANCH]=CLAIM:VALUE for desk,"
                        + " analyst, manager or administrator");
            }
            if (RIGHTS.contains(parts[0]) && !parts[1].contains(":")) {
                throw new IllegalArgumentException(parts[0] + " must be CLAIM:VALUE, such as staff=groups:librarians");
            }
            names.put(parts[0], parts[1].strip());
        }
        return new UniversityClaims(names, new RoleGroups(List.copyOf(groups)), options);
    }

    /**
     * Returns the names of the mapped claims. Omits role claims, because in {@code CLAIM:VALUE} the name may end at any
     * colon.
     */
    Set<String> names() {
        return Stream.of(STUDENT_ID, NAME, SUBJECT, GROUP, EMAIL)
                .filter(names::containsKey)
                .map(names::get)
                .flatMap(UniversityClaims::alternatives)
                .collect(Collectors.toSet());
    }

    /** Returns {@link #names} plus every possible name of the role claims. */
    Set<String> allNames() {
        Stream<String> rights = conditions().flatMap(text -> colons(text).mapToObj(colon -> text.substring(0, colon)));
        return Stream.concat(names().stream(), rights).collect(Collectors.toSet());
    }

    /** Returns the CLAIM:VALUE conditions of all configured roles. */
    private Stream<String> conditions() {
        return Stream.concat(
                RIGHTS.stream().filter(names::containsKey).map(names::get),
                roles.groups().stream().map(RoleGroups.Group::name));
    }

    /** Whether the service's claims grant a role. */
    private enum Grant {
        YES,
        NO,
        /** The claim is missing. */
        NOTHING,
        /** The claim is too long for the token, so the service sends only a reference to it. */
        LEFT_OUT
    }

    /** Returns whether all mapped claims are present. */
    boolean areIn(Map<String, Object> claims) {
        return names().stream().allMatch(claim -> texts(claims, claim).isPresent())
                && conditions()
                        .map(condition -> grant(claims, condition))
                        .allMatch(grant -> grant == Grant.YES || grant == Grant.NO);
    }

    /** Returns whether the student ID claim is present. */
    boolean nameSomebody(Map<String, Object> claims) {
        return !first(claims, names.get(STUDENT_ID)).isEmpty();
    }

    /** @param claims all claims by name */
    Person person(String issuer, Map<String, Object> claims) throws Refused {
        String subject = required(claims, names.getOrDefault(SUBJECT, USUAL_SUBJECT));
        return described(Optional.of(new ExternalIdentity(issuer, subject)), claims);
    }

    /**
     * Builds a person for whom the service may provide only a student ID.
     *
     * @param issuer the identity provider, or empty if it is unknown; the person then has no permanent identity
     */
    Person anybody(Optional<String> issuer, Map<String, Object> claims) throws Refused {
        String subject = first(claims, names.getOrDefault(SUBJECT, ""));
        return described(
                subject.isEmpty() ? Optional.empty() : issuer.map(known -> new ExternalIdentity(known, subject)),
                claims);
    }

    private Person described(Optional<ExternalIdentity> identity, Map<String, Object> claims) throws Refused {
        String studentId = withoutDomain(required(claims, names.get(STUDENT_ID)));
        String name = first(claims, names.get(NAME));
        return new Person(
                identity,
                studentId,
                name.isEmpty() ? studentId : name,
                group(claims, studentId),
                role(claims, studentId),
                Optional.ofNullable(names.get(EMAIL)).map(claim -> first(claims, claim)),
                assignment(claims, studentId));
    }

    /** Returns the staff role that the claims grant, or empty if a claim that could grant one is missing. */
    private Optional<Assignment> assignment(Map<String, Object> claims, String studentId) {
        List<Grant> grants = roles.groups().stream()
                .map(group -> grant(claims, group.name()))
                .toList();
        if (grants.contains(Grant.LEFT_OUT) || grants.contains(Grant.NOTHING) && !grants.contains(Grant.YES)) {
            logUnchanged("staff_role", grants.contains(Grant.LEFT_OUT), studentId);
            return Optional.empty();
        }
        return roles.assignment(group -> grant(claims, group.name()) == Grant.YES);
    }

    private String required(Map<String, Object> claims, String claim) throws Refused {
        String text = first(claims, claim);
        if (text.isEmpty()) {
            throw new Refused(
                    "the account service sends no claim " + claim + ", only " + claims.keySet() + ": see " + options);
        }
        return text;
    }

    /**
     * Removes the configured domain from an ID. Other domains are kept, because the same name in another domain is a
     * different person.
     */
    private String withoutDomain(String id) {
        String end = "@" + names.getOrDefault(DOMAIN, "");
        int at = id.length() - end.length();
        return names.containsKey(DOMAIN) && at > 0 && id.regionMatches(true, at, end, 0, end.length())
                ? id.substring(0, at)
                : id;
    }

    private Optional<String> group(Map<String, Object> claims, String studentId) {
        String claim = names.get(GROUP);
        if (claim == null) {
            return Optional.empty();
        }
        Optional<List<String>> groups = texts(claims, claim);
        if (groups.isEmpty()) {
            logUnchanged("group", isLeftOut(claims, claim), studentId);
        }
        return groups.map(several -> several.stream().findFirst().orElse(""));
    }

    /**
     * Returns the role that the claims grant. Returns empty, so that the user keeps the current role, if a claim that
     * could grant a role is missing.
     */
    private Optional<Role> role(Map<String, Object> claims, String studentId) {
        if (RIGHTS.stream().noneMatch(names::containsKey)) {
            return Optional.empty();
        }
        Grant staff = grant(claims, names.getOrDefault(STAFF, ""));
        Grant operator = grant(claims, names.getOrDefault(OPERATOR, ""));
        if (staff == Grant.YES) {
            return Optional.of(Role.STAFF);
        }
        boolean isLeftOut = staff == Grant.LEFT_OUT || operator == Grant.LEFT_OUT;
        // If the staff claim denies the role, the user loses it even when the operator claim is missing.
        boolean isMissing = staff == Grant.NOTHING || operator == Grant.NOTHING && !names.containsKey(STAFF);
        if (isLeftOut || isMissing) {
            logUnchanged("role", isLeftOut, studentId);
            return Optional.empty();
        }
        return Optional.of(Role.of(false, operator == Grant.YES));
    }

    private static void logUnchanged(String what, boolean isLeftOut, String studentId) {
        if (isLeftOut) {
            LOG.warn(
                    "event=claim-left-out studentId={} keeps={} why=\"the person has too many groups for a token:"
                            + " let the service send only the library's\"",
                    studentId,
                    what);
        } else {
            LOG.info("event=claim-missing studentId={} keeps={}", studentId, what);
        }
    }

    /** Returns whether the claims grant a role. A role without a configured claim is never granted. */
    private Grant grant(Map<String, Object> claims, String text) {
        if (text.isEmpty()) {
            return Grant.NO;
        }
        // Both the claim and the value may contain colons, such as urn:mace:example.org:librarian.
        Grant grant = Grant.NOTHING;
        for (int colon : colons(text).toArray()) {
            String claim = text.substring(0, colon);
            Optional<List<String>> values = texts(claims, claim);
            if (values.isPresent()) {
                return values.get().contains(text.substring(colon + 1)) ? Grant.YES : Grant.NO;
            }
            grant = isLeftOut(claims, claim) ? Grant.LEFT_OUT : grant;
        }
        return grant;
    }

    /**
     * Returns whether the service refers to another source for the claim (OpenID Connect Core, section 5.6.2). For
     * users with more than 200 groups, Entra ID does this or sends only {@code hasgroups}.
     */
    private static boolean isLeftOut(Map<String, Object> claims, String claim) {
        return claims.get("_claim_names") instanceof Map<?, ?> elsewhere && elsewhere.containsKey(claim)
                || claim.equals("groups")
                        && String.valueOf(claims.get("hasgroups")).equals("true");
    }

    private static IntStream colons(String text) {
        return IntStream.range(0, text.length()).filter(at -> text.charAt(at) == ':');
    }

    /** Returns the first value of a claim. {@code a|b} means claim a, or claim b if a is missing. */
    private static String first(Map<String, Object> claims, String claim) {
        return alternatives(claim)
                .flatMap(each -> texts(claims, each).stream())
                .flatMap(List::stream)
                .findFirst()
                .orElse("");
    }

    private static Stream<String> alternatives(String claim) {
        return Stream.of(claim.split("\\|"));
    }

    /**
     * Returns the values of a single-valued or multi-valued claim. For an object, returns its keys, because Zitadel
     * sends roles that way.
     */
    private static Optional<List<String>> texts(Map<String, Object> claims, String claim) {
        return Optional.ofNullable(value(claims, claim)).map(value -> switch (value) {
            case Collection<?> several -> several.stream().map(String::valueOf).toList();
            case Map<?, ?> named -> named.keySet().stream().map(String::valueOf).toList();
            default -> List.of(value.toString());
        });
    }

    /** Returns the raw value of a claim. A dot in the name selects a nested claim. */
    private static Object value(Map<?, ?> claims, String claim) {
        Object whole = claims.get(claim);
        int dot = claim.indexOf('.');
        return whole == null && dot > 0 && claims.get(claim.substring(0, dot)) instanceof Map<?, ?> inner
                ? value(inner, claim.substring(dot + 1))
                : whole;
    }
}
