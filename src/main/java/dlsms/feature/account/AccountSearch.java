package dlsms.feature.account;

import dlsms.core.seat.User;
import dlsms.core.seat.value.UserId;
import dlsms.service.PlainText;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds accounts by parts of their student ID, name or card number. Each account's search text is cached, because
 * building it takes longer than searching it. Thread-safe.
 */
final class AccountSearch {

    private final ConcurrentHashMap<UserId, Indexed> known = new ConcurrentHashMap<>();

    /** @param text the user's searchable fields, normalized by {@link PlainText#of} */
    private record Indexed(User user, String text) {

        static Indexed of(User user) {
            String name = PlainText.of(user.name());
            String written = PlainText.withoutUmlauts(user.name());
            return new Indexed(
                    user,
                    PlainText.of(user.studentId()) + "\n" + name + "\n"
                            + PlainText.of(user.standing().card()) + (written.equals(name) ? "" : "\n" + written));
        }
    }

    /** @param query words that must all match, in any order; an empty query matches every user */
    List<User> find(Collection<User> users, String query, UserId after, int max) {
        List<String> words = Stream.of(PlainText.of(query).split(" "))
                .filter(word -> !word.isEmpty())
                .toList();
        return users.stream()
                .filter(user -> user.id().compareTo(after) > 0)
                .filter(user -> words.isEmpty() || words.stream().allMatch(text(user)::contains))
                .limit(max)
                .toList();
    }

    private String text(User user) {
        Indexed before = known.get(user.id());
        if (before != null && before.user() == user) {
            return before.text();
        }
        Indexed now = Indexed.of(user);
        known.put(user.id(), now);
        return now.text();
    }
}
