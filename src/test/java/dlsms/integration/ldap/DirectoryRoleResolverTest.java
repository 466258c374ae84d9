package dlsms.integration.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.LDAPException;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.StaffRole;
import dlsms.integration.auth.RoleGroups;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that directory groups grant roles, and that an unreadable group revokes none. */
class DirectoryRoleResolverTest {

    private FakeDirectory campus;

    @BeforeEach
    void start() throws LDAPException {
        campus = new FakeDirectory(DirectoryProduct.ACTIVE_DIRECTORY);
        campus.add("s77", "Ada", "department: Physics", "department: law", "uid: ada");
    }

    @AfterEach
    void stop() {
        campus.close();
    }

    private Optional<Role> role(String staff, String operator, boolean nested) {
        var details = new DirectorySettings.AttributeMapping(
                Optional.empty(), Optional.of("department"), Optional.of(staff), Optional.of(operator), nested);
        var settings = campus.settings(new DirectorySettings.ByLogin("{}@example.org"), details);
        var answer = new UniversityDirectory(settings, new MemoryWrongPasswordCounter())
                .authenticate(new UniversityDirectory.Attempt("s77", FakeDirectory.PASSWORD, true))
                .join();
        assertThat(answer).isInstanceOf(DirectoryResult.Authenticated.class);
        var person = ((DirectoryResult.Authenticated) answer).person();
        assertThat(person.groups()).contains(List.of("law", "Physics"));
        return person.role();
    }

    @Test
    void groupMembersGetTheRoleAndOthersAreStudents() throws LDAPException {
        String ada = "member: " + campus.entry("s77", "Ada");
        String others = campus.addGroup("others", "member: cn=Bob," + FakeDirectory.BASE);
        assertThat(role(campus.addGroup("byEntry", ada), others, false)).contains(Role.STAFF);
        assertThat(role(others, campus.addGroup("byName", "memberUid: ada"), false))
                .contains(Role.OPERATOR);
        assertThat(role(others, others, false)).contains(Role.STUDENT);
    }

    @Test
    void groupGivesAStaffRoleInItsBranch() throws LDAPException {
        String own = campus.addGroup("law", "member: " + campus.entry("s77", "Ada"));
        String other = campus.addGroup("heads", "member: cn=Bob," + FakeDirectory.BASE);
        var roles = new RoleGroups(Stream.of("desk@Law=" + own, "manager=" + other)
                .map(text -> RoleGroups.Group.parse(text).orElseThrow())
                .toList());
        var details = new DirectorySettings.AttributeMapping(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false, roles);
        var answer = new UniversityDirectory(
                        campus.settings(new DirectorySettings.ByLogin("{}@example.org"), details),
                        new MemoryWrongPasswordCounter())
                .authenticate(new UniversityDirectory.Attempt("s77", FakeDirectory.PASSWORD, true))
                .join();

        assertThat(((DirectoryResult.Authenticated) answer).person().assignment())
                .contains(new Assignment(StaffRole.DESK, List.of("Law"), false));
    }

    @Test
    void nestedGroupsCountOnlyIfEnabled() throws LDAPException {
        String inner = campus.addGroup("inner", "member: " + campus.entry("s77", "Ada"));
        String outer = campus.addGroup("outer", "member: " + inner);
        String others = campus.addGroup("others", "member: cn=Bob," + FakeDirectory.BASE);
        assertThat(role(outer, others, true)).contains(Role.STAFF);
        assertThat(role(outer, others, false)).contains(Role.STUDENT);
    }

    @Test
    void missingOrEmptyGroupRevokesButAnErrorChangesNoRole() throws LDAPException {
        String others = campus.addGroup("others", "member: cn=Bob," + FakeDirectory.BASE);
        assertThat(role("cn=missing," + FakeDirectory.BASE, others, false)).contains(Role.STUDENT);
        assertThat(role(others, campus.addGroup("empty"), false)).contains(Role.STUDENT);
        assertThat(role("no DN", others, false)).isEmpty();
    }
}
