package dlsms.core.rules.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Groups;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Level;
import dlsms.core.rules.Campus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddedGroupsTest {

    private Campus campus = new Campus();

    private static UserChange groups(String names) {
        return UserChange.NONE.withGroups(Optional.of(Groups.of(names.split(" "))));
    }

    private User user() {
        return campus.library.state.userByStudentId("D1").orElseThrow();
    }

    private String groups() {
        return String.join(" ", user().details().groups().names());
    }

    private void imports(String names) {
        var row = new LibraryCommand.UserRow("D1", groups(names), "");
        campus.library.does(new LibraryCommand.ImportUsers(List.of(row), 0));
    }

    private void staffSet(String names) {
        campus.library.does(new LibraryCommand.ChangeUser(user().id(), groups(names)));
    }

    @ParameterizedTest
    @CsvSource({
        "bachelor, bachelor access, master, master access",
        "bachelor, access bachelor, master, access master",
        "'',       access,          master, master access",
        "bachelor, master,          staff,  staff",
        "bachelor, access master,   master, master access",
        "bachelor law, bachelor law access, master, master access",
        "bachelor, bachelor access, access master, access master",
        "bachelor, bachelor access, '',     access"
    })
    void importReplacesAllGroupsButThoseThatStaffAdded(String first, String byStaff, String second, String result) {
        imports(first);
        staffSet(byStaff);

        imports(second);
        assertThat(groups()).isEqualTo(result);
        imports(second);
        assertThat(groups()).isEqualTo(result);
    }

    @Test
    void addedGroupStaysAfterAnExportIsImportedUntilStaffRemoveIt() {
        imports("bachelor");
        staffSet("bachelor access");
        imports("bachelor access");
        imports("master");
        assertThat(groups()).isEqualTo("master access");

        staffSet("master");
        imports("master");
        assertThat(groups()).isEqualTo("master");
    }

    @Test
    void signInKeepsAnAddedGroup() {
        var identity = new ExternalIdentity("https://login.example.org", "d1");
        campus.library.does(new LibraryCommand.LinkPerson(identity, "D1", "Dora", groups("bachelor"), ""));
        staffSet("bachelor access");

        campus.library.does(new LibraryCommand.LinkPerson(identity, "D1", "Dora", groups("master"), ""));

        assertThat(groups()).isEqualTo("master access");
    }

    @Test
    void importReplacesTheOnlyGroupDuringAnUpgrade() {
        campus = new Campus(Level.OLDEST);
        imports("");
        staffSet("access");

        imports("master");

        assertThat(groups()).isEqualTo("master");
    }
}
