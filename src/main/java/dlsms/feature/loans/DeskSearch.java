package dlsms.feature.loans;

import dlsms.core.seat.User;
import dlsms.core.seat.value.CardNumber;
import dlsms.core.seat.value.TypedText;
import java.util.Optional;
import java.util.stream.Stream;

/** Matches what staff type at the desk: a part of a name, or a whole student ID, card number or label. */
final class DeskSearch {

    private final String key;
    private final String card;

    DeskSearch(String typed) {
        this.key = TypedText.key(typed);
        this.card = CardNumber.key(typed);
    }

    boolean finds(Optional<User> user, String... labels) {
        return key.isEmpty()
                || Stream.of(labels).anyMatch(this::is)
                || user.filter(known -> is(known.studentId())
                                || !card.isEmpty()
                                        && CardNumber.key(known.standing().card())
                                                .equals(card)
                                || TypedText.key(known.name()).contains(key))
                        .isPresent();
    }

    private boolean is(String text) {
        return TypedText.key(text).equals(key);
    }
}
