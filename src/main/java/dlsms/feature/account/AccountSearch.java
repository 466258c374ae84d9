package dlsms.feature.account;

import dlsms.core.seat.User;
import dlsms.core.seat.value.UserId;
import dlsms.service.PlainText;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds people by parts of what is known of them. The texts to look in are made once for each account: that takes
 * longer than to look. Any thread.
 */
final class AccountSearch {

    private final ConcurrentHashMap<UserId, Known> known = new ConcurrentHashMap<>();

    /** @param text all that is looked in, as {@link PlainText#of} */
    private record Known(User user, String text) {

        static Known of(User user) {
            String name = PlainText.of(user.name());
            String written = PlainText.withoutUmlauts(user.name());
            return new Known(
                    user,
                    PlainText.of(user.studentId()) + "\n" + name + "\n"
                            + PlainText.of(user.standing().card()) + (written.equals(name) ? "" : "\n" + written));
        }
    }

    /** @param query words that must all be found, in whatever order; empty: everybody */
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
        Known before = known.get(user.id());
        if (before != null && before.user() == user) {
            return before.text();
        }
        Known now = Known.of(user);
        known.put(user.id(), now);
        return now.text();
    }
}
