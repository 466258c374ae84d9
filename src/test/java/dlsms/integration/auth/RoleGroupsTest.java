package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.StaffRole;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the staff roles that a sign-in service's claims give. */
class RoleGroupsTest {

    private final ClaimMapping claims = ClaimMapping.parse(
            "desk@Main Library=groups:main,desk@Law=groups:law,analyst=groups:figures,administrator=groups:urn:it");

    private Optional<Assignment> assignment(Map<String, Object> more) throws Exception {
        var all = new HashMap<String, Object>(Map.of("sub", "1", "preferred_username", "s1"));
        all.putAll(more);
        return claims.toPerson("https://login.example", all).assignment();
    }

    @Test
    void highestRoleAppliesInAllBranchesThatGiveIt() throws Exception {
        assertThat(assignment(Map.of("groups", List.of("figures", "law", "main"))))
                .contains(new Assignment(StaffRole.DESK, List.of("Main Library", "Law"), false));
        assertThat(assignment(Map.of("groups", List.of("figures"))))
                .contains(new Assignment(StaffRole.ANALYST, List.of(), true));
        assertThat(assignment(Map.of("groups", List.of("main", "urn:it"))))
                .map(Assignment::role)
                .contains(StaffRole.ADMINISTRATOR);
    }

    @Test
    void otherGroupsOrAMissingClaimRemoveTheRole() throws Exception {
        assertThat(assignment(Map.of("groups", List.of("choir")))).contains(Assignment.NONE);
        assertThat(assignment(Map.of())).contains(Assignment.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"desk=groups", "desk@=groups:a", "administrator@Law=groups:a", "porter=groups:a"})
    void invalidMappingIsRefused(String text) {
        assertThatThrownBy(() -> ClaimMapping.parse(text)).hasMessageContaining(text);
    }

    @Test
    void confirmationTokenCarriesTheRole() {
        var tokens = new ConfirmationTokens(() -> List.of(new byte[32]), InstantSource.system());
        Person person = new Person(Optional.empty(), "s1", "Ada", Optional.empty(), Optional.empty())
                .withAssignment(Optional.of(new Assignment(StaffRole.DESK, List.of("Law"), false)));

        assertThat(tokens.issue(person).flatMap(tokens::verify)).contains(person);
    }
}
