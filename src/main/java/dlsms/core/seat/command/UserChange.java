package dlsms.core.seat.command;

import dlsms.core.seat.AccountFlag;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.User;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.VersionedField;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A change of an account. What is absent stays as it is.
 *
 * @param texts the new texts by field; an empty one removes the text before
 * @param flags those to set and those to clear
 * @param forgive whether no-shows and a pause that they caused are forgotten
 * @param branches where the user has the rights of staff
 * @param studentId with which the user signs in
 * @param unlink whether the links to people at the university are removed, and the user is signed out
 */
public record UserChange(
        Optional<String> name,
        Optional<Role> role,
        SortedMap<ProfileField, String> texts,
        SortedMap<AccountFlag, Boolean> flags,
        boolean forgive,
        Optional<List<String>> branches,
        Optional<String> studentId,
        boolean unlink) {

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

    /** A change of who somebody is. */
    public static UserChange described(Optional<String> name, Optional<Role> role, Optional<String> group) {
        return NONE.name(name).role(role).with(ProfileField.GROUP, group);
    }

    /** @param text absent: the change stays as it is */
    public UserChange with(ProfileField field, Optional<String> text) {
        var next = new TreeMap<>(texts);
        text.ifPresent(given -> next.put(field, given));
        return with(next);
    }

    /** The same change with other texts. */
    public UserChange with(SortedMap<ProfileField, String> next) {
        return new UserChange(name, role, next, flags, forgive, branches, studentId, unlink);
    }

    /** @param value absent: the change stays as it is */
    public UserChange with(AccountFlag flag, Optional<Boolean> value) {
        var next = new TreeMap<>(flags);
        value.ifPresent(given -> next.put(flag, given));
        return withFlags(next);
    }

    private UserChange withFlags(SortedMap<AccountFlag, Boolean> next) {
        return new UserChange(name, role, texts, next, forgive, branches, studentId, unlink);
    }

    public UserChange blocked(Optional<Boolean> next) {
        return with(AccountFlag.BLOCKED, next);
    }

    public Optional<Boolean> blocked() {
        return Optional.ofNullable(flags.get(AccountFlag.BLOCKED));
    }

    private UserChange name(Optional<String> next) {
        return new UserChange(next, role, texts, flags, forgive, branches, studentId, unlink);
    }

    public UserChange role(Optional<Role> next) {
        return new UserChange(name, next, texts, flags, forgive, branches, studentId, unlink);
    }

    public UserChange studentId(Optional<String> next) {
        return new UserChange(name, role, texts, flags, forgive, branches, next, unlink);
    }

    /** The same change with other branches. */
    public UserChange at(Optional<List<String>> names) {
        return new UserChange(name, role, texts, flags, forgive, names, studentId, unlink);
    }

    /** The same change, which also removes the links to people at the university. */
    public UserChange unlinked() {
        return new UserChange(name, role, texts, flags, forgive, branches, studentId, true);
    }

    /** The part of the change that a cluster of this level can store. */
    UserChange storedAt(Level level) {
        return with(VersionedField.storedAt(level, texts)).withFlags(VersionedField.storedAt(level, flags));
    }

    /** Returns the oldest level at which a cluster can store the whole change. */
    Level since() {
        return unlink
                ? Level.TWO
                : VersionedField.since(Stream.<VersionedField>concat(texts.keySet().stream(), flags.keySet().stream())
                        .toList());
    }

    public User of(User user) {
        AccountStanding before = user.standing();
        return new User(
                user.id(),
                studentId.orElse(user.studentId()),
                name.orElse(user.name()),
                user.passwordHash(),
                role.orElse(user.role()),
                user.created(),
                new AccountStanding(
                        before.profile().with(texts),
                        Stream.of(AccountFlag.values())
                                .filter(flag -> flags.getOrDefault(flag, before.has(flag)))
                                .toList(),
                        forgive ? List.of() : before.noShows(),
                        forgive ? Optional.empty() : before.pausedUntil(),
                        studentId.filter(next -> !next.equals(user.studentId())).isPresent()
                                ? Optional.empty() // it was made for the old ID
                                : before.code(),
                        before.signedOut(),
                        branches.orElse(before.branches()),
                        forgive ? before.history().withPauses(List.of(), List.of()) : before.history(),
                        unlink ? List.of() : before.identities(),
                        before.subscriptions()));
    }

    /** Whether it takes rights away. */
    public boolean isHarsh() {
        return role.filter(next -> next != Role.STAFF).isPresent() || blocked().orElse(false);
    }
}
