package dlsms.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.NamedField;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.wire.command.ChangeUser;
import dlsms.wire.command.Standing;
import dlsms.wire.v1.UpdateUserRequest;
import dlsms.wire.v1.User;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProfileTest {

    private static final UserId ANN = new UserId(1);

    private final Library library = Library.open();

    private Outcome change(ProfileField field, String text) {
        return library.does(new LibraryCommand.ChangeUser(ANN, UserChange.NONE.with(field, Optional.of(text))));
    }

    private Profile profile() {
        return library.state.user(ANN).orElseThrow().details().profile();
    }

    /** Records, commands and the API look up each field by its name. */
    @ParameterizedTest
    @EnumSource(ProfileField.class)
    @EnumSource(AccountFlag.class)
    void eachProfileFieldExistsInTheProtobufMessages(NamedField field) {
        Stream.of(
                        Standing.getDescriptor(),
                        ChangeUser.getDescriptor(),
                        User.getDescriptor(),
                        UpdateUserRequest.getDescriptor())
                .forEach(message -> assertThat(message.findFieldByName(field.fieldName()))
                        .as("%s.%s", message.getName(), field.fieldName())
                        .isNotNull());
    }

    @Test
    void profileTextIsKeptUntilItIsCleared() {
        change(ProfileField.EMAIL, " ann@uni.example ");
        change(ProfileField.LANGUAGE, "DE");
        assertThat(profile().get(ProfileField.EMAIL)).isEqualTo("ann@uni.example");
        assertThat(profile().get(ProfileField.LANGUAGE)).isEqualTo("de");
        change(ProfileField.EMAIL, "");
        change(ProfileField.LANGUAGE, "");
        assertThat(profile()).isEqualTo(Profile.EMPTY);
    }

    @ParameterizedTest
    @EnumSource
    void flagIsKeptUntilItIsCleared(AccountFlag flag) {
        long without = library.state.hash();
        library.does(new LibraryCommand.ChangeUser(ANN, UserChange.NONE.with(flag, Optional.of(true))));
        assertThat(library.state.hash()).isNotEqualTo(without);
        change(ProfileField.CARD, "4711");
        assertThat(library.state.user(ANN).orElseThrow().details().flags()).containsExactly(flag);
        library.does(new LibraryCommand.ChangeUser(ANN, UserChange.NONE.with(flag, Optional.of(false))));
        assertThat(library.state.user(ANN).orElseThrow().details().flags()).isEmpty();
    }

    @Test
    void emailFieldAcceptsExactlyOneAddress() {
        assertThat(ProfileField.EMAIL.validate("ann@uni.example")).isEmpty();
        assertThat(ProfileField.EMAIL.validate("jörg.groß@bücher.example")).isEmpty();
        assertThat(Stream.of("ann", "a@b, c@d", "Ann <ann@uni.example>", "a@b\nBcc: c@d"))
                .allSatisfy(
                        text -> assertThat(ProfileField.EMAIL.validate(text)).isPresent());
    }
}
