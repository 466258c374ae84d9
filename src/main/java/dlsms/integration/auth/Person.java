package dlsms.integration.auth;

import dlsms.core.seat.ProfileField;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.Role;
import java.util.Optional;

/**
 * A person whom a sign-in service of the university has confirmed, as it describes them.
 *
 * @param identity who it is there for good; empty if the service has no such name for people
 * @param group group with its own booking rules; empty if the service says nothing about it
 * @param role role in the library; empty if the service says nothing about it
 * @param email mail address; empty if the service doesn't tell one that can be used
 */
public record Person(
        Optional<ExternalIdentity> identity,
        String studentId,
        String name,
        Optional<String> group,
        Optional<Role> role,
        Optional<String> email) {

    public Person {
        email = email.map(String::strip)
                .filter(text ->
                        !text.isEmpty() && ProfileField.EMAIL.problem(text).isEmpty());
    }

    /** Creates a person without a mail address. */
    public Person(
            Optional<ExternalIdentity> identity,
            String studentId,
            String name,
            Optional<String> group,
            Optional<Role> role) {
        this(identity, studentId, name, group, role, Optional.empty());
    }

    /** Returns the same person with what another service adds, which knows people's identities and IDs. */
    public Person with(Person known) {
        return new Person(
                known.identity(),
                known.studentId(),
                name.equals(studentId) ? known.name() : name,
                group.or(known::group),
                role.or(known::role),
                email.or(known::email));
    }
}
