package dlsms.feature.imports;

import static dlsms.feature.imports.PeopleColumns.CARD;
import static dlsms.feature.imports.PeopleColumns.EMAIL;
import static dlsms.feature.imports.PeopleColumns.ID;
import static dlsms.feature.imports.PeopleColumns.NAME;

import dlsms.core.seat.ProfileField;
import dlsms.core.seat.User;
import dlsms.core.seat.value.CardNumber;
import dlsms.core.seat.value.TypedText;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a row's account by student ID, email address or card. Names are not unique, so they never match. */
final class ReservationPeople {

    private final KnownNames names;
    private final Map<String, List<User>> byEmail;
    private final Map<String, List<User>> byCard;
    private final TableRows cells;

    ReservationPeople(List<User> users, KnownNames names, TableRows cells) {
        this.names = names;
        this.byEmail = index(users, ProfileField.EMAIL, TypedText::key);
        this.byCard = index(users, ProfileField.CARD, CardNumber::key);
        this.cells = cells;
    }

    private static Map<String, List<User>> index(List<User> users, ProfileField field, UnaryOperator<String> key) {
        return users.stream()
                .filter(user -> !user.standing().profile().get(field).isEmpty())
                .collect(Collectors.groupingBy(
                        user -> key.apply(user.standing().profile().get(field))));
    }

    /** Returns the account, or empty if there is none. Reports ambiguous, contradictory and damaged cells. */
    Optional<User> find(SheetFile.Line line) {
        List<User> fitting = List.of();
        Column deciding = ID;
        for (Column column : List.of(ID, EMAIL, CARD)) {
            List<User> found = candidates(column, Digits.repaired(line.cell(column)));
            if (found.isEmpty()) {
                continue;
            }
            fitting = fitting.isEmpty()
                    ? found
                    : fitting.stream().filter(found::contains).toList();
            if (fitting.isEmpty()) {
                report(line, column, "and '" + line.cell(deciding) + "' belong to different accounts");
                return Optional.empty();
            }
            deciding = column;
        }
        if (fitting.size() > 1) {
            report(line, deciding, "can be " + fitting.size() + " accounts: add the exact student ID");
        } else if (fitting.isEmpty()) {
            for (Column column : List.of(ID, EMAIL, CARD)) {
                names.damage(Digits.repaired(line.cell(column))).ifPresent(why -> report(line, column, why));
            }
        }
        return fitting.stream().findFirst();
    }

    private List<User> candidates(Column column, String text) {
        if (text.isEmpty()) {
            return List.of();
        }
        if (column == CARD) {
            return byCard.getOrDefault(CardNumber.key(text), List.of());
        }
        // Some systems use the email address as the login name, so each column falls back to the other.
        List<User> withId = names.withId(text);
        List<User> withEmail = byEmail.getOrDefault(TypedText.key(text), List.of());
        return withEmail.isEmpty() || column == ID && !withId.isEmpty() ? withId : withEmail;
    }

    private void report(SheetFile.Line line, Column column, String text) {
        cells.problem(line, column, "'" + line.cell(column) + "' " + text);
    }

    /** Returns what the row says about its person, so that staff can contact somebody who has no account. */
    static String described(SheetFile.Line line) {
        return ImportReport.shortened(Stream.of(NAME, ID, EMAIL, CARD)
                .map(line::cell)
                .filter(cell -> !cell.isEmpty())
                .collect(Collectors.joining(", ")));
    }
}
