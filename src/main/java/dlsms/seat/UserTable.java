package dlsms.seat;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** All accounts, found by number, by student ID and by the person at the university. One thread. */
final class UserTable {

    private final IdTable<User> users = new IdTable<>();
    private final TreeMap<String, List<User>> byStudentId = new TreeMap<>(); // by its key
    private final Map<ExternalIdentity, UserId> byIdentity = new LinkedHashMap<>();

    // By the hash of the text's key. That takes a fifth of the memory of a map of texts.
    private final NumberMap<UserId> byCard = new NumberMap<>();
    private final NumberMap<UserId> byEmail = new NumberMap<>();

    /** Adds a user, or replaces the one with the same number. */
    void put(User user) {
        get(user.id()).ifPresent(this::forget);
        users.put(user.number(), user);
        byStudentId.merge(
                TypedText.key(user.studentId()),
                List.of(user),
                (alike, added) -> Stream.concat(alike.stream(), added.stream()).toList());
        user.standing().identities().forEach(identity -> byIdentity.put(identity, user.id()));
        hashOf(user, ProfileField.CARD).ifPresent(hash -> byCard.add(hash, user.number(), user.id()));
        hashOf(user, ProfileField.EMAIL).ifPresent(hash -> byEmail.add(hash, user.number(), user.id()));
    }

    private void forget(User before) {
        byStudentId.computeIfPresent(TypedText.key(before.studentId()), (key, alike) -> without(alike, before));
        before.standing().identities().forEach(identity -> byIdentity.remove(identity, before.id()));
        hashOf(before, ProfileField.CARD).ifPresent(hash -> byCard.remove(hash, before.number()));
        hashOf(before, ProfileField.EMAIL).ifPresent(hash -> byEmail.remove(hash, before.number()));
    }

    private static Optional<Integer> hashOf(User user, ProfileField field) {
        String text = user.standing().profile().get(field);
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(TypedText.key(text).hashCode());
    }

    /** The only user with that card or mail address. */
    Optional<User> with(ProfileField field, String text) {
        int hash = TypedText.key(text).hashCode();
        List<User> found = (field == ProfileField.CARD ? byCard : byEmail)
                .values(hash, hash, Integer.MAX_VALUE).stream()
                        .flatMap(id -> get(id).stream())
                        .filter(user -> TypedText.same(user.standing().profile().get(field), text))
                        .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static List<User> without(List<User> alike, User gone) {
        List<User> left = alike.stream().filter(user -> user != gone).toList();
        return left.isEmpty() ? null : left;
    }

    Optional<User> get(UserId id) {
        return users.get(id.value());
    }

    Optional<User> byIdentity(ExternalIdentity identity) {
        return Optional.ofNullable(byIdentity.get(identity)).flatMap(this::get);
    }

    /** Users whose student IDs look the same to people. */
    List<User> alike(String studentId) {
        return byStudentId.getOrDefault(TypedText.key(studentId), List.of());
    }

    /** The one with exactly this student ID, else the only one whose ID looks the same. */
    Optional<User> byStudentId(String studentId) {
        List<User> alike = alike(studentId);
        return alike.stream()
                .filter(user -> user.studentId().equals(studentId))
                .min(Comparator.comparing(User::id)) // a restarted node has them in this order
                .or(() -> alike.size() == 1 ? Optional.of(alike.getFirst()) : Optional.empty());
    }

    /** By number. */
    Collection<User> all() {
        return users.all();
    }
}
