package dlsms.feature.account;

import dlsms.core.model.User;
import dlsms.core.model.value.CardNumber;
import dlsms.core.model.value.UserId;
import dlsms.service.SearchText;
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

    private static final int NAME_LETTERS_MIN = 2;

    private final ConcurrentHashMap<UserId, IndexedUser> cache = new ConcurrentHashMap<>();

    /** @param text the user's searchable fields, normalized by {@link SearchText#normalize} */
    private record IndexedUser(User user, String text) {

        static IndexedUser of(User user) {
            String name = SearchText.normalize(user.name());
            String transliterated =
                    name.equalsIgnoreCase(user.name()) ? name : SearchText.normalizeExpandingUmlauts(user.name());
            return new IndexedUser(
                    user,
                    SearchText.normalize(user.studentId()) + "\n" + name + "\n"
                            + SearchText.normalize(user.details().card())
                            + (transliterated.equals(name) ? "" : "\n" + transliterated));
        }
    }

    /**
     * @param query words that must all match, in any order; an empty query matches every user
     * @param named a user who is included even if the query doesn't match
     */
    List<User> find(Stream<User> users, String query, Optional<User> named, UserId afterId, int limit) {
        List<String> words = words(query);
        return users.filter(user -> user.id().compareTo(afterId) > 0)
                .filter(user -> words.isEmpty()
                        || named.orElse(null) == user
                        || words.stream().allMatch(searchText(user)::contains))
                .limit(limit)
                .toList();
    }

    /** Like {@link #find}, but ignores student IDs and cards. */
    List<User> findByName(Collection<User> users, String query, int limit) {
        List<String> words = words(query);
        return users.stream()
                .filter(user -> words.stream().allMatch(searchText(user)::contains))
                .filter(user -> words.stream().allMatch(nameText(user)::contains))
                .limit(limit)
                .toList();
    }

    static boolean isNameQuery(String query) {
        return SearchText.normalize(query)
                        .codePoints()
                        .filter(Character::isLetter)
                        .count()
                >= NAME_LETTERS_MIN;
    }

    private static List<String> words(String query) {
        return Stream.of(SearchText.normalize(query).split(" "))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static String nameText(User user) {
        return SearchText.normalize(user.name()) + "\n" + SearchText.normalizeExpandingUmlauts(user.name());
    }

    static List<User> findWithSharedCard(Collection<User> users, UserId afterId, int limit) {
        return users.stream()
                .filter(user -> !user.details().card().isEmpty())
                .collect(Collectors.groupingBy(
                        user -> CardNumber.key(user.details().card())))
                .values()
                .stream()
                .filter(holders -> holders.size() > 1)
                .flatMap(List::stream)
                .filter(user -> user.id().compareTo(afterId) > 0)
                .sorted(Comparator.comparing(User::id))
                .limit(limit)
                .toList();
    }

    private String searchText(User user) {
        IndexedUser cached = cache.get(user.id());
        if (cached != null && cached.user() == user) {
            return cached.text();
        }
        IndexedUser indexed = IndexedUser.of(user);
        cache.put(user.id(), indexed);
        return indexed.text();
    }
}
