package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimMappingTest {

    private static Person person(String options, Map<String, Object> told) throws OidcAuthenticator.Refused {
        var claims = new HashMap<String, Object>(Map.of("sub", "7f3a", "preferred_username", "s2021001"));
        claims.putAll(told);
        return ClaimMapping.parse(options).toPerson("https://login.example.org", claims);
    }

    private static Optional<Role> role(String options, Map<String, Object> told) throws OidcAuthenticator.Refused {
        return person(options, told).role();
    }

    @Test
    void subjectClaimIsThePermanentIdentity() throws Exception {
        assertThat(person("name=name", Map.of()).identity())
                .contains(new ExternalIdentity("https://login.example.org", "7f3a"));
        assertThat(person("subject=oid", Map.of("oid", "c0ffee")).identity())
                .contains(new ExternalIdentity("https://login.example.org", "c0ffee"));
        assertThatThrownBy(() -> person("subject=oid", Map.of()))
                .hasMessageContaining("no claim oid")
                .hasMessageContaining("preferred_username");
    }

    @ParameterizedTest
    @CsvSource({
        "s2021001@uni.example, s2021001",
        "S2021001@UNI.Example, S2021001",
        "s2021001, s2021001",
        "s2021001@students.uni.example, s2021001@students.uni.example",
        "s2021001@gmail.example, s2021001@gmail.example",
        "@uni.example, @uni.example"
    })
    void onlyTheConfiguredDomainIsStripped(String told, String studentId) throws Exception {
        assertThat(person("domain=uni.example", Map.of("preferred_username", told))
                        .studentId())
                .isEqualTo(studentId);
        assertThat(person("name=name", Map.of("preferred_username", told)).studentId())
                .isEqualTo(told);
    }

    @Test
    void emailClaimIsUsedOnlyIfValid() throws Exception {
        assertThat(person("email=mail", Map.of("mail", "ann@uni.example")).email())
                .contains("ann@uni.example");
        assertThat(person("email=mail", Map.of("mail", "ann")).email()).isEmpty();
        assertThat(person("name=name", Map.of("mail", "ann@uni.example")).email())
                .isEmpty();
    }

    @Test
    void claimGrantsAndRevokesARole() throws Exception {
        String options = "staff=groups:librarians,operator=groups:admins";
        assertThat(role(options, Map.of("groups", List.of("x", "librarians")))).contains(Role.STAFF);
        assertThat(role(options, Map.of("groups", List.of("admins")))).contains(Role.OPERATOR);
        assertThat(role(options, Map.of("groups", List.of("x")))).contains(Role.STUDENT);
        assertThat(role(options, Map.of("groups", List.of()))).contains(Role.STUDENT);
        assertThat(role("name=name", Map.of("groups", List.of("librarians")))).isEmpty();
    }

    /** Entra ID and Keycloak omit a claim that has no values. */
    @Test
    void missingClaimRevokes() throws Exception {
        Person person = person("group=groups,staff=roles:Librarian,desk=roles:Desk", Map.of());

        assertThat(person.role()).contains(Role.STUDENT);
        assertThat(person.assignment()).contains(Assignment.NONE);
        assertThat(person.groups()).contains(List.of());
    }

    @Test
    void truncatedClaimChangesNothing() throws Exception {
        String options = "group=groups,staff=groups:librarians,operator=groups:admins";
        for (Map<String, Object> told : List.<Map<String, Object>>of(
                Map.of("hasgroups", true),
                Map.of("_claim_names", Map.of("groups", "src1"), "_claim_sources", Map.of()))) {
            assertThat(role(options, told)).isEmpty();
            assertThat(person(options, told).groups()).isEmpty();
        }
        assertThat(person(options, Map.of("groups", List.of())).groups()).contains(List.of());
        assertThat(person(options, Map.of("groups", List.of("law", "access"))).groups())
                .contains(List.of("law", "access"));
    }

    /** A librarian who has left must lose the staff role, even if the operator claim is missing. */
    @Test
    void staffRoleIsRevokedEvenIfTheOperatorClaimIsMissing() throws Exception {
        String options = "staff=groups:librarians,operator=roles:admin";
        assertThat(role(options, Map.of("groups", List.of()))).contains(Role.STUDENT);
        assertThat(role(options, Map.of("roles", List.of("admin")))).contains(Role.OPERATOR);
        assertThat(role(options, Map.of("groups", List.of(), "_claim_names", Map.of("roles", "src1"))))
                .isEmpty();
    }

    @Test
    void claimsAndValuesMayHaveColons() throws Exception {
        assertThat(role(
                        "staff=urn:zitadel:iam:org:project:roles:librarian",
                        Map.of(
                                "urn:zitadel:iam:org:project:roles",
                                Map.of("librarian", Map.of("2019", "uni.zitadel.cloud")))))
                .contains(Role.STAFF);
        assertThat(role(
                        "staff=eduperson_entitlement:urn:mace:uni.example:librarian",
                        Map.of("eduperson_entitlement", List.of("urn:mace:uni.example:librarian"))))
                .contains(Role.STAFF);
        assertThat(role(
                        "staff=resource_access.dlsms.roles:librarian",
                        Map.of("resource_access", Map.of("dlsms", Map.of("roles", List.of("librarian"))))))
                .contains(Role.STAFF);
    }

    @ParameterizedTest
    @ValueSource(strings = {"student_id", "student_id=", "mail=email", "staff=groups"})
    void invalidClaimOptionIsRejected(String text) {
        assertThatThrownBy(() -> ClaimMapping.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
