package dlsms.feature.loans;

import dlsms.core.model.User;
import dlsms.core.model.value.CardNumber;
import dlsms.core.model.value.TypedText;
import java.util.Optional;
import java.util.stream.Stream;

/** Matches what staff type at the desk: a part of a name, or a whole student ID, card number or label. */
final class DeskSearch {

    private final String key;
    private final String card;

    DeskSearch(String query) {
        this.key = TypedText.key(query);
        this.card = CardNumber.key(query);
    }

    boolean matches(Optional<User> user, String... labels) {
        return key.isEmpty()
                || Stream.of(labels).anyMatch(this::matchesExactly)
                || user.filter(known -> matchesExactly(known.studentId())
                                || !card.isEmpty()
                                        && CardNumber.key(known.details().card())
                                                .equals(card)
                                || TypedText.key(known.name()).contains(key))
                        .isPresent();
    }

    private boolean matchesExactly(String text) {
        return TypedText.key(text).equals(key);
    }
}
