package dlsms.integration.auth;

import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.Role;
import dlsms.integration.auth.UniversityAccounts.Refused;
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

/** The claims with which the university's account service describes people, by what the library reads from them. */
public final class UniversityClaims {

    /** The default claims. */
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

    /** The claim that identifies a person at the service for good (OpenID Connect Core, section 2). */
    private static final String USUAL_SUBJECT = "sub";

    private final Map<String, String> names;
    private final String options;

    private UniversityClaims(Map<String, String> names, String options) {
        this.names = Map.copyOf(names);
        this.options = options;
    }

    /**
     * Reads the text of {@code --oidc-claims}, which overrides {@link #USUAL}.
     *
     * @throws IllegalArgumentException names the invalid part
     */
    public static UniversityClaims parse(String text) {
        return parse(USUAL, "--oidc-claims and --oidc-scopes", text);
    }

    /**
     * Reads the claims of another service.
     *
     * @param usual the default in the same form, which the text overrides
     * @param options what an administrator changes if a claim is missing
     * @throws IllegalArgumentException names the invalid part
     */
    public static UniversityClaims parse(String usual, String options, String text) {
        Map<String, String> names = new HashMap<>();
        for (String each : (usual + "," + text).split(",")) {
            String[] parts = each.strip().split("=", 2);
            if (parts.length != 2 || !KEYS.contains(parts[0]) || parts[1].isBlank()) {
                throw new IllegalArgumentException("'" + each + "' is none of student_id=CLAIM, domain=DOMAIN,"
                        + " name=CLAIM, subject=CLAIM, group=CLAIM, email=CLAIM, staff=CLAIM:VALUE,"
                        + " operator=CLAIM:VALUE");
            }
            if (RIGHTS.contains(parts[0]) && !parts[1].contains(":")) {
                throw new IllegalArgumentException(parts[0] + " must be CLAIM:VALUE, such as staff=groups:librarians");
            }
            names.put(parts[0], parts[1].strip());
        }
        return new UniversityClaims(names, options);
    }

    /** The claims that are read, without rights, whose names may end at any colon. */
    Set<String> names() {
        return Stream.of(STUDENT_ID, NAME, SUBJECT, GROUP, EMAIL)
                .filter(names::containsKey)
                .map(names::get)
                .flatMap(UniversityClaims::alternatives)
                .collect(Collectors.toSet());
    }

    /** The same with all names that a claim with a right may have. */
    Set<String> allNames() {
        Stream<String> rights = RIGHTS.stream()
                .map(right -> names.getOrDefault(right, ""))
                .flatMap(text -> colons(text).mapToObj(colon -> text.substring(0, colon)));
        return Stream.concat(names().stream(), rights).collect(Collectors.toSet());
    }

    /** Tells whether a service gives a right. */
    private enum Said {
        YES,
        NO,
        /** The claim is missing. */
        NOTHING,
        /** The claim is too long for the token, so the service names only the place where it can be read. */
        LEFT_OUT
    }

    /** Whether all claims are there that the library reads. */
    boolean areIn(Map<String, Object> told) {
        return names().stream().allMatch(claim -> texts(told, claim).isPresent())
                && RIGHTS.stream()
                        .filter(names::containsKey)
                        .map(right -> said(told, right))
                        .allMatch(said -> said == Said.YES || said == Said.NO);
    }

    /** Whether the claim with the student id is there. */
    boolean nameSomebody(Map<String, Object> told) {
        return !first(told, names.get(STUDENT_ID)).isEmpty();
    }

    /** @param told all claims by name */
    Person person(String issuer, Map<String, Object> told) throws Refused {
        String subject = required(told, names.getOrDefault(SUBJECT, USUAL_SUBJECT));
        return described(Optional.of(new ExternalIdentity(issuer, subject)), told);
    }

    /**
     * Describes a person whom the service may know only by the student id.
     *
     * @param issuer empty if the service doesn't say who it is, so that its names for people identify nobody for good
     */
    Person anybody(Optional<String> issuer, Map<String, Object> told) throws Refused {
        String subject = first(told, names.getOrDefault(SUBJECT, ""));
        return described(
                issuer.filter(known -> !subject.isEmpty()).map(known -> new ExternalIdentity(known, subject)), told);
    }

    private Person described(Optional<ExternalIdentity> identity, Map<String, Object> told) throws Refused {
        String studentId = withoutDomain(required(told, names.get(STUDENT_ID)));
        String name = first(told, names.get(NAME));
        return new Person(
                identity,
                studentId,
                name.isEmpty() ? studentId : name,
                group(told, studentId),
                role(told, studentId),
                Optional.ofNullable(names.get(EMAIL)).map(claim -> first(told, claim)));
    }

    private String required(Map<String, Object> told, String claim) throws Refused {
        String text = first(told, claim);
        if (text.isEmpty()) {
            throw new Refused(
                    "the account service sends no claim " + claim + ", only " + told.keySet() + ": see " + options);
        }
        return text;
    }

    /** Other domains stay, because the same name there belongs to somebody else. */
    private String withoutDomain(String id) {
        String end = "@" + names.getOrDefault(DOMAIN, "");
        int at = id.length() - end.length();
        return names.containsKey(DOMAIN) && at > 0 && id.regionMatches(true, at, end, 0, end.length())
                ? id.substring(0, at)
                : id;
    }

    private Optional<String> group(Map<String, Object> told, String studentId) {
        String claim = names.get(GROUP);
        if (claim == null) {
            return Optional.empty();
        }
        Optional<List<String>> groups = texts(told, claim);
        if (groups.isEmpty()) {
            logUnchanged("group", isLeftOut(told, claim), studentId);
        }
        return groups.map(several -> several.stream().findFirst().orElse(""));
    }

    /** Empty if a claim is missing that could give a right: the person keeps the role. */
    private Optional<Role> role(Map<String, Object> told, String studentId) {
        if (RIGHTS.stream().noneMatch(names::containsKey)) {
            return Optional.empty();
        }
        Said staff = said(told, STAFF);
        Said operator = said(told, OPERATOR);
        if (staff == Said.YES) {
            return Optional.of(Role.STAFF);
        }
        boolean isLeftOut = staff == Said.LEFT_OUT || operator == Said.LEFT_OUT;
        // If the claim for staff says no, people lose that role even if nothing is said of the other one.
        boolean isMissing = staff == Said.NOTHING || operator == Said.NOTHING && !names.containsKey(STAFF);
        if (isLeftOut || isMissing) {
            logUnchanged("role", isLeftOut, studentId);
            return Optional.empty();
        }
        return Optional.of(Role.of(false, operator == Said.YES));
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

    /** A right that has no claim is not given. */
    private Said said(Map<String, Object> told, String right) {
        String text = names.getOrDefault(right, "");
        if (text.isEmpty()) {
            return Said.NO;
        }
        // Both the claim and the value may contain colons, such as urn:mace:example.org:librarian.
        Said said = Said.NOTHING;
        for (int colon : colons(text).toArray()) {
            String claim = text.substring(0, colon);
            Optional<List<String>> values = texts(told, claim);
            if (values.isPresent()) {
                return values.get().contains(text.substring(colon + 1)) ? Said.YES : Said.NO;
            }
            said = isLeftOut(told, claim) ? Said.LEFT_OUT : said;
        }
        return said;
    }

    /**
     * Whether the service says elsewhere what the claim is: section 5.6.2 of OpenID Connect Core. Entra ID does so for
     * people with more than 200 groups, or only states that they have groups.
     */
    private static boolean isLeftOut(Map<String, Object> told, String claim) {
        return told.get("_claim_names") instanceof Map<?, ?> elsewhere && elsewhere.containsKey(claim)
                || claim.equals("groups")
                        && String.valueOf(told.get("hasgroups")).equals("true");
    }

    private static IntStream colons(String text) {
        return IntStream.range(0, text.length()).filter(at -> text.charAt(at) == ':');
    }

    /** The first text of a claim. {@code a|b} is the claim b for people without a claim a. */
    private static String first(Map<String, Object> told, String claim) {
        return alternatives(claim)
                .flatMap(each -> texts(told, each).stream())
                .flatMap(List::stream)
                .findFirst()
                .orElse("");
    }

    private static Stream<String> alternatives(String claim) {
        return Stream.of(claim.split("\\|"));
    }

    /** The texts of a claim, which may have one or several. Zitadel has roles as an object with their names as keys. */
    private static Optional<List<String>> texts(Map<String, Object> told, String claim) {
        return Optional.ofNullable(value(told, claim)).map(value -> switch (value) {
            case Collection<?> several -> several.stream().map(String::valueOf).toList();
            case Map<?, ?> named -> named.keySet().stream().map(String::valueOf).toList();
            default -> List.of(value.toString());
        });
    }

    /** A dot selects a claim inside another one. */
    private static Object value(Map<?, ?> told, String claim) {
        Object whole = told.get(claim);
        int dot = claim.indexOf('.');
        return whole == null && dot > 0 && told.get(claim.substring(0, dot)) instanceof Map<?, ?> inner
                ? value(inner, claim.substring(dot + 1))
                : whole;
    }
}
