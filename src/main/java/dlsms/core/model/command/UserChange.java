package dlsms.core.model.command;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountFlag;
import dlsms.core.model.Groups;
import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Role;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An update to an account. Absent fields stay unchanged.
 *
 * @param texts the new text field values; an empty string clears the field
 * @param flags the flags to set (true) or clear (false)
 * @param forgive whether to clear the user's no-shows and any resulting suspension
 * @param assignment the user's staff role and branches
 * @param studentId the user's sign-in ID
 * @param unlink whether to unlink all university identities, which also signs the user out
 * @param blockOptions used only if the change blocks the user
 */
public record UserChange(
        Optional<String> name,
        Optional<Role> role,
        SortedMap<ProfileField, String> texts,
        SortedMap<AccountFlag, Boolean> flags,
        boolean forgive,
        Optional<Assignment> assignment,
        Optional<String> studentId,
        boolean unlink,
        BlockOptions blockOptions) {

    /**
     * @param until when the block ends by itself
     * @param cancelsReservations whether the user's current and upcoming reservations end
     */
    public record BlockOptions(Optional<Instant> until, boolean cancelsReservations) {

        public static final BlockOptions NONE = new BlockOptions(Optional.empty(), false);
    }

    public static final UserChange NONE = new UserChange(
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(),
            new TreeMap<>(),
            false,
            Optional.empty(),
            Optional.empty(),
            false);

    public UserChange {
        texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
        flags = Collections.unmodifiableSortedMap(new TreeMap<>(flags));
    }

    /** Creates a change whose block, if any, has no end and keeps the reservations. */
    public UserChange(
            Optional<String> name,
            Optional<Role> role,
            SortedMap<ProfileField, String> texts,
            SortedMap<AccountFlag, Boolean> flags,
            boolean forgive,
            Optional<Assignment> assignment,
            Optional<String> studentId,
            boolean unlink) {
        this(name, role, texts, flags, forgive, assignment, studentId, unlink, BlockOptions.NONE);
    }

    /** Returns a change of the user's name, role and group. */
    public static UserChange ofBasicFields(Optional<String> name, Optional<Role> role, Optional<String> group) {
        return NONE.withName(name).role(role).with(ProfileField.GROUP, group);
    }

    /** Returns a copy that also replaces all groups, if {@code groups} is present. */
    public UserChange withGroups(Optional<Groups> groups) {
        return with(ProfileField.GROUP, groups.map(Groups::text));
    }

    public Optional<Groups> groups() {
        return Optional.ofNullable(texts.get(ProfileField.GROUP)).map(Groups::new);
    }

    public UserChange with(BlockOptions options) {
        return new UserChange(name, role, texts, flags, forgive, assignment, studentId, unlink, options);
    }

    /** Returns whether the change lifts the user's block, at once or by giving it an earlier end. */
    public boolean shortensBlock(User user) {
        if (!user.details().isBlocked() || blocked().isEmpty()) {
            return false;
        }
        Instant oldEnd = user.details().access().block().until().orElse(Instant.MAX);
        return !blocked().get() || blockOptions.until().filter(oldEnd::isAfter).isPresent();
    }

    public Level requiredLevel() {
        if (!blockOptions.equals(BlockOptions.NONE)) {
            return Behaviour.BLOCK_TERMS.level();
        }
        return groups().filter(Groups::hasSeveral).isPresent() ? Behaviour.SEVERAL_GROUPS.level() : Level.OLDEST;
    }

    /** Returns a copy that also sets the field, if {@code text} is present. */
    public UserChange with(ProfileField field, Optional<String> text) {
        var next = new TreeMap<>(texts);
        text.ifPresent(given -> next.put(field, given));
        return with(next);
    }

    /** Returns a copy with different text fields. */
    public UserChange with(SortedMap<ProfileField, String> next) {
        return new UserChange(name, role, next, flags, forgive, assignment, studentId, unlink, blockOptions);
    }

    /** Returns a copy that also sets or clears the flag, if {@code value} is present. */
    public UserChange with(AccountFlag flag, Optional<Boolean> value) {
        var next = new TreeMap<>(flags);
        value.ifPresent(given -> next.put(flag, given));
        return new UserChange(name, role, texts, next, forgive, assignment, studentId, unlink, blockOptions);
    }

    /** Returns a copy that leaves the flag unchanged. */
    public UserChange without(AccountFlag flag) {
        var next = new TreeMap<>(flags);
        next.remove(flag);
        return new UserChange(name, role, texts, next, forgive, assignment, studentId, unlink, blockOptions);
    }

    public UserChange withBlocked(Optional<Boolean> next) {
        return with(AccountFlag.BLOCKED, next);
    }

    public Optional<Boolean> blocked() {
        return Optional.ofNullable(flags.get(AccountFlag.BLOCKED));
    }

    private UserChange withName(Optional<String> next) {
        return new UserChange(next, role, texts, flags, forgive, assignment, studentId, unlink, blockOptions);
    }

    public UserChange role(Optional<Role> next) {
        return new UserChange(name, next, texts, flags, forgive, assignment, studentId, unlink, blockOptions);
    }

    public UserChange withStudentId(Optional<String> next) {
        return new UserChange(name, role, texts, flags, forgive, assignment, next, unlink, blockOptions);
    }

    public UserChange withAssignment(Optional<Assignment> next) {
        return new UserChange(name, role, texts, flags, forgive, next, studentId, unlink, blockOptions);
    }

    /** Returns a copy that also unlinks all university identities. */
    public UserChange withUnlink() {
        return new UserChange(name, role, texts, flags, forgive, assignment, studentId, true, blockOptions);
    }

    public User applyTo(User user) {
        AccountDetails before = user.details();
        return new User(
                user.id(),
                studentId.orElse(user.studentId()),
                name.orElse(user.name()),
                user.passwordHash(),
                role.orElse(user.role()),
                user.created(),
                new AccountDetails(
                        before.profile().with(texts),
                        Stream.of(AccountFlag.values())
                                .filter(flag -> flags.getOrDefault(flag, before.has(flag)))
                                .toList(),
                        forgive ? List.of() : before.noShows(),
                        forgive ? Optional.empty() : before.pausedUntil(),
                        studentId.filter(next -> !next.equals(user.studentId())).isPresent()
                                ? Optional.empty() // the code was issued for the old ID
                                : before.signInCode(),
                        before.signedOutTime(),
                        assignment.map(before.access()::with).orElse(before.access()),
                        forgive ? before.history().withoutPenalties() : before.history(),
                        unlink ? List.of() : before.identities(),
                        before.subscriptions()));
    }

    /** Returns whether the change gives the user other rights, or affects who can sign in to the account. */
    public boolean changesAccess(User user) {
        User after = applyTo(user);
        Rights before = user.grantedRights();
        Rights next = after.grantedRights();
        return !before.includes(next)
                || !next.includes(before)
                || unlink
                || shortensBlock(user)
                || !after.studentId().equals(user.studentId())
                || !after.details()
                        .profile()
                        .get(ProfileField.EMAIL)
                        .equals(user.details().profile().get(ProfileField.EMAIL));
    }

    /** Returns whether the change blocks the user or sets a role other than {@code STAFF}. */
    public boolean blocksOrDemotes() {
        return role.filter(next -> next != Role.STAFF).isPresent() || blocked().orElse(false);
    }
}
