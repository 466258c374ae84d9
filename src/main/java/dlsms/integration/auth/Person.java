package dlsms.integration.auth;

import dlsms.core.model.ProfileField;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Role;
import java.util.List;
import java.util.Optional;

/**
 * A person as described by the university sign-in service that authenticated them.
 *
 * @param identity the permanent identifier at the service, or empty if the service has none
 * @param groups the groups for booking rules, or empty if the service doesn't provide them
 * @param role the basic role, such as student or operator, or empty if the service doesn't provide one
 * @param email the email address, or empty if the service doesn't provide a valid one
 * @param assignment the specific staff role, such as desk or manager, and the branches in which it applies; empty if
 *     the service doesn't provide one
 */
public record Person(
        Optional<ExternalIdentity> identity,
        String studentId,
        String name,
        Optional<List<String>> groups,
        Optional<Role> role,
        Optional<String> email,
        Optional<Assignment> assignment) {

    public Person {
        email = email.map(String::strip)
                .filter(text ->
                        !text.isEmpty() && ProfileField.EMAIL.validate(text).isEmpty());
    }

    /** Creates a person without a staff role. */
    public Person(
            Optional<ExternalIdentity> identity,
            String studentId,
            String name,
            Optional<List<String>> groups,
            Optional<Role> role,
            Optional<String> email) {
        this(identity, studentId, name, groups, role, email, Optional.empty());
    }

    /** Creates a person without an email address. */
    public Person(
            Optional<ExternalIdentity> identity,
            String studentId,
            String name,
            Optional<List<String>> groups,
            Optional<Role> role) {
        this(identity, studentId, name, groups, role, Optional.empty());
    }

    /**
     * Merges two services' descriptions of the same person. The identity and student ID always come from
     * {@code existingPerson}. Every other value comes from this record if present, and otherwise from
     * {@code existingPerson}.
     */
    public Person mergeWith(Person existingPerson) {
        return new Person(
                existingPerson.identity(),
                existingPerson.studentId(),
                name.equals(studentId) ? existingPerson.name() : name,
                groups.or(existingPerson::groups),
                role.or(existingPerson::role),
                email.or(existingPerson::email),
                assignment.or(existingPerson::assignment));
    }

    public Person withGroups(List<String> others) {
        return new Person(identity, studentId, name, Optional.of(others), role, email, assignment);
    }

    public Person withAssignment(Optional<Assignment> other) {
        return new Person(identity, studentId, name, groups, role, email, other);
    }
}
