package dlsms.feature.account;

import dlsms.core.seat.User;
import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.UserId;
import dlsms.service.PlainText;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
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

    /**
     * @param query words that must all match, in any order; an empty query matches every user
     * @param cardHolder a user who matches in any case
     */
    List<User> find(Collection<User> users, String query, Optional<User> cardHolder, UserId after, int max) {
        List<String> words = Stream.of(PlainText.of(query).split(" "))
                .filter(word -> !word.isEmpty())
                .toList();
        return users.stream()
                .filter(user -> user.id().compareTo(after) > 0)
                .filter(user -> words.isEmpty()
                        || cardHolder.orElse(null) == user
                        || words.stream().allMatch(text(user)::contains))
                .limit(max)
                .toList();
    }

    static List<User> withSharedCard(List<User> users, UserId after, int max) {
        return users.stream()
                .filter(user -> !user.standing().card().isEmpty())
                .collect(Collectors.groupingBy(
                        user -> TypedText.key(user.standing().card())))
                .values()
                .stream()
                .filter(holders -> holders.size() > 1)
                .flatMap(List::stream)
                .filter(user -> user.id().compareTo(after) > 0)
                .sorted(Comparator.comparing(User::id))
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
