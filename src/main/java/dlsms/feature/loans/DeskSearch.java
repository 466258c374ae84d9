package dlsms.feature.loans;

import dlsms.core.model.User;
import dlsms.core.model.value.CardNumber;
import dlsms.core.model.value.TypedText;
import java.util.Optional;
import java.util.stream.Stream;

/** Matches what staff type at the desk: a part of a name, or a whole student ID, card number or label. */
final class DeskSearch {

    private final String queryKey;
    private final String cardKey;

    DeskSearch(String query) {
        this.queryKey = TypedText.comparisonKey(query);
        this.cardKey = CardNumber.key(query);
    }

    boolean matches(Optional<User> user, String... labels) {
        return queryKey.isEmpty()
                || Stream.of(labels).anyMatch(this::matchesExactly)
                || user.filter(account -> matchesExactly(account.studentId())
                                || !cardKey.isEmpty()
                                        && CardNumber.key(account.details().card())
                                                .equals(cardKey)
                                || TypedText.comparisonKey(account.name()).contains(queryKey))
                        .isPresent();
    }

    private boolean matchesExactly(String text) {
        return TypedText.comparisonKey(text).equals(queryKey);
    }
}
