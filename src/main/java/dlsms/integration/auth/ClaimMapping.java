package dlsms.integration.auth;

import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Role;
import dlsms.integration.auth.OidcAuthenticator.Refused;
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
public final class ClaimMapping {

    /** The default claim mapping. */
    public static final String DEFAULT = "student_id=preferred_username,name=name";

    private static final Logger LOG = LoggerFactory.getLogger(ClaimMapping.class);

    private static final String STUDENT_ID = "student_id";
    private static final String DOMAIN = "domain";
    private static final String NAME = "name";
    private static final String SUBJECT = "subject";
    private static final String GROUP = "group";
    private static final String EMAIL = "email";
    private static final String STAFF = "staff";
    private static final String OPERATOR = "operator";
    private static final List<String> KEYS = List.of(STUDENT_ID, DOMAIN, NAME, SUBJECT, GROUP, EMAIL, STAFF, OPERATOR);
    private static final List<String> ROLE_KEYS = List.of(STAFF, OPERATOR);

    /** The claim that permanently identifies a person at the service (OpenID Connect Core, section 2). */
    private static final String DEFAULT_SUBJECT = "sub";

    private final Map<String, String> settingsByKey;
    private final RoleGroups roleGroups;
    private final String optionNames;

    private ClaimMapping(Map<String, String> settingsByKey, RoleGroups roleGroups, String optionNames) {
        this.roleGroups = roleGroups;
        this.settingsByKey = Map.copyOf(settingsByKey);
        this.optionNames = optionNames;
    }

    /**
     * Parses the value of {@code --oidc-claims}, which overrides {@link #DEFAULT}.
     *
     * @throws IllegalArgumentException if a part is invalid; the message names that part
     */
    public static ClaimMapping parse(String text) {
        return parse(DEFAULT, "--oidc-claims and --oidc-scopes", text);
    }

    /**
     * Parses the claim mapping for any sign-in service.
     *
     * @param defaults the default mapping, which {@code text} overrides
     * @param optionNames the option names to mention in missing-claim errors
     * @throws IllegalArgumentException if a part is invalid; the message names that part
     */
    public static ClaimMapping parse(String defaults, String optionNames, String text) {
        Map<String, String> settingsByKey = new HashMap<>();
        List<RoleGroups.Group> groups = new ArrayList<>();
        for (String each : (defaults + "," + text).split(",")) {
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
            if (ROLE_KEYS.contains(parts[0]) && !parts[1].contains(":")) {
                throw new IllegalArgumentException(parts[0] + " must be CLAIM:VALUE, such as staff=groups:librarians");
            }
            settingsByKey.put(parts[0], parts[1].strip());
        }
        return new ClaimMapping(settingsByKey, new RoleGroups(List.copyOf(groups)), optionNames);
    }

    /**
     * Returns the names of the mapped claims, except for the claims that grant roles. The name of a role claim is
     * ambiguous: it is configured as {@code CLAIM:VALUE}, and both parts may themselves contain colons.
     */
    Set<String> mappedClaimNames() {
        return Stream.of(STUDENT_ID, NAME, SUBJECT, GROUP, EMAIL)
                .filter(settingsByKey::containsKey)
                .map(settingsByKey::get)
                .flatMap(ClaimMapping::alternatives)
                .collect(Collectors.toSet());
    }

    /**
     * Returns {@link #mappedClaimNames} plus every possible name of the claims that grant roles. For example, the
     * setting {@code a:b:c} yields the names {@code a} and {@code a:b}.
     */
    Set<String> allClaimNames() {
        Stream<String> roleClaimNames =
                roleConditions().flatMap(text -> colonPositions(text).mapToObj(colon -> text.substring(0, colon)));
        return Stream.concat(mappedClaimNames().stream(), roleClaimNames).collect(Collectors.toSet());
    }

    /** Returns the CLAIM:VALUE conditions of all configured roles. */
    private Stream<String> roleConditions() {
        return Stream.concat(
                ROLE_KEYS.stream().filter(settingsByKey::containsKey).map(settingsByKey::get),
                roleGroups.groups().stream().map(RoleGroups.Group::name));
    }

    /** Whether the service's claims grant a role. */
    private enum Grant {
        YES,
        NO,
        /** The claim is missing, which grants nothing. Entra ID and Keycloak omit a claim that has no values. */
        NOTHING,
        /** The claim is too long for the token, so the service sends only a reference to it. */
        LEFT_OUT
    }

    /** Returns whether all mapped claims are present. */
    boolean hasAllClaims(Map<String, Object> claims) {
        return mappedClaimNames().stream()
                        .allMatch(claim -> claimValues(claims, claim).isPresent())
                && roleConditions()
                        .map(condition -> evaluateCondition(claims, condition))
                        .allMatch(grant -> grant == Grant.YES || grant == Grant.NO);
    }

    /** Returns whether the student ID claim is present. */
    boolean hasStudentId(Map<String, Object> claims) {
        return !firstValue(claims, settingsByKey.get(STUDENT_ID)).isEmpty();
    }

    /** @param claims all claims by name */
    Person toPerson(String issuer, Map<String, Object> claims) throws Refused {
        String subject = requireClaim(claims, settingsByKey.getOrDefault(SUBJECT, DEFAULT_SUBJECT));
        return buildPerson(Optional.of(new ExternalIdentity(issuer, subject)), claims);
    }

    /**
     * Like {@link #toPerson}, but only the student ID is required.
     *
     * @param issuer the identity provider, or empty if it is unknown; the person then has no permanent identity
     */
    Person toPersonWithOptionalIdentity(Optional<String> issuer, Map<String, Object> claims) throws Refused {
        String subject = firstValue(claims, settingsByKey.getOrDefault(SUBJECT, ""));
        return buildPerson(
                subject.isEmpty() ? Optional.empty() : issuer.map(known -> new ExternalIdentity(known, subject)),
                claims);
    }

    private Person buildPerson(Optional<ExternalIdentity> identity, Map<String, Object> claims) throws Refused {
        String studentId = withoutDomain(requireClaim(claims, settingsByKey.get(STUDENT_ID)));
        String name = firstValue(claims, settingsByKey.get(NAME));
        return new Person(
                identity,
                studentId,
                name.isEmpty() ? studentId : name,
                resolveGroups(claims, studentId),
                resolveRole(claims, studentId),
                Optional.ofNullable(settingsByKey.get(EMAIL)).map(claim -> firstValue(claims, claim)),
                resolveAssignment(claims, studentId));
    }

    /** Returns the staff role that the claims grant, or empty if a claim that could grant one is left out. */
    private Optional<Assignment> resolveAssignment(Map<String, Object> claims, String studentId) {
        if (roleGroups.groups().stream().anyMatch(group -> evaluateCondition(claims, group.name()) == Grant.LEFT_OUT)) {
            logLeftOut("staff_role", studentId);
            return Optional.empty();
        }
        return roleGroups.assignment(group -> evaluateCondition(claims, group.name()) == Grant.YES);
    }

    private String requireClaim(Map<String, Object> claims, String claim) throws Refused {
        String text = firstValue(claims, claim);
        if (text.isEmpty()) {
            throw new Refused("the account service sends no claim " + claim + ", only " + claims.keySet() + ": see "
                    + optionNames);
        }
        return text;
    }

    /**
     * Removes the configured domain from an ID. Other domains are kept, because the same name in another domain is a
     * different person.
     */
    private String withoutDomain(String id) {
        String domainSuffix = "@" + settingsByKey.getOrDefault(DOMAIN, "");
        int at = id.length() - domainSuffix.length();
        return settingsByKey.containsKey(DOMAIN)
                        && at > 0
                        && id.regionMatches(true, at, domainSuffix, 0, domainSuffix.length())
                ? id.substring(0, at)
                : id;
    }

    private Optional<List<String>> resolveGroups(Map<String, Object> claims, String studentId) {
        String claim = settingsByKey.get(GROUP);
        if (claim == null) {
            return Optional.empty();
        }
        Optional<List<String>> groups = claimValues(claims, claim);
        if (groups.isEmpty() && isDistributedClaim(claims, claim)) {
            logLeftOut("group", studentId);
            return Optional.empty();
        }
        return Optional.of(groups.orElse(List.of()));
    }

    /**
     * Returns the role that the claims grant. Returns empty, so that the user keeps the current role, if a claim that
     * could grant a role is left out.
     */
    private Optional<Role> resolveRole(Map<String, Object> claims, String studentId) {
        if (ROLE_KEYS.stream().noneMatch(settingsByKey::containsKey)) {
            return Optional.empty();
        }
        Grant staff = evaluateCondition(claims, settingsByKey.getOrDefault(STAFF, ""));
        Grant operator = evaluateCondition(claims, settingsByKey.getOrDefault(OPERATOR, ""));
        if (staff == Grant.YES) {
            return Optional.of(Role.STAFF);
        }
        if (staff == Grant.LEFT_OUT || operator == Grant.LEFT_OUT) {
            logLeftOut("role", studentId);
            return Optional.empty();
        }
        return Optional.of(Role.of(false, operator == Grant.YES));
    }

    private static void logLeftOut(String field, String studentId) {
        LOG.warn(
                "event=claim-left-out studentId={} keeps={} why=\"the person has too many groups for a token:"
                        + " let the service send only the library's\"",
                studentId,
                field);
    }

    /** Returns whether the claims grant a role. A role without a configured claim is never granted. */
    private Grant evaluateCondition(Map<String, Object> claims, String text) {
        if (text.isEmpty()) {
            return Grant.NO;
        }
        // Both the claim and the value may contain colons, such as urn:mace:example.org:librarian.
        Grant grant = Grant.NOTHING;
        for (int colon : colonPositions(text).toArray()) {
            String claim = text.substring(0, colon);
            Optional<List<String>> values = claimValues(claims, claim);
            if (values.isPresent()) {
                return values.get().contains(text.substring(colon + 1)) ? Grant.YES : Grant.NO;
            }
            grant = isDistributedClaim(claims, claim) ? Grant.LEFT_OUT : grant;
        }
        return grant;
    }

    /**
     * Returns whether the service has sent a reference to another source instead of the claim's value (OpenID Connect
     * Core, section 5.6.2). For users with more than 200 groups, Entra ID sends either such a reference or only the
     * claim {@code hasgroups}.
     */
    private static boolean isDistributedClaim(Map<String, Object> claims, String claim) {
        return claims.get("_claim_names") instanceof Map<?, ?> claimSources && claimSources.containsKey(claim)
                || claim.equals("groups")
                        && String.valueOf(claims.get("hasgroups")).equals("true");
    }

    private static IntStream colonPositions(String text) {
        return IntStream.range(0, text.length()).filter(at -> text.charAt(at) == ':');
    }

    /** Returns the first value of a claim. {@code a|b} means claim a, or claim b if a is missing. */
    private static String firstValue(Map<String, Object> claims, String claim) {
        return alternatives(claim)
                .flatMap(each -> claimValues(claims, each).stream())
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
    private static Optional<List<String>> claimValues(Map<String, Object> claims, String claim) {
        return Optional.ofNullable(rawValue(claims, claim)).map(value -> switch (value) {
            case Collection<?> list -> list.stream().map(String::valueOf).toList();
            case Map<?, ?> named -> named.keySet().stream().map(String::valueOf).toList();
            default -> List.of(value.toString());
        });
    }

    /** Returns the raw value of a claim. A dot in the name selects a nested claim. */
    private static Object rawValue(Map<?, ?> claims, String claim) {
        Object direct = claims.get(claim);
        int dot = claim.indexOf('.');
        return direct == null && dot > 0 && claims.get(claim.substring(0, dot)) instanceof Map<?, ?> inner
                ? rawValue(inner, claim.substring(dot + 1))
                : direct;
    }
}
