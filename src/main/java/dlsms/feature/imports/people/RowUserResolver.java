package dlsms.feature.imports.people;

import static dlsms.feature.imports.table.PeopleColumns.CARD;
import static dlsms.feature.imports.table.PeopleColumns.EMAIL;
import static dlsms.feature.imports.table.PeopleColumns.NAME;
import static dlsms.feature.imports.table.PeopleColumns.STUDENT_ID;

import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.value.CardNumber;
import dlsms.core.model.value.Excerpt;
import dlsms.core.model.value.TypedText;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.MangledNumbers;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a row's account by student ID, email address or card. Names are not unique, so they are not used. */
public final class RowUserResolver {

    private final UserSeatResolver idResolver;
    private final Map<String, List<User>> byEmail;
    private final Map<String, List<User>> byCard;
    private final CellReader cells;

    public RowUserResolver(Collection<User> users, UserSeatResolver idResolver, CellReader cells) {
        this.idResolver = idResolver;
        this.byEmail = index(users, ProfileField.EMAIL, TypedText::comparisonKey);
        this.byCard = index(users, ProfileField.CARD, CardNumber::key);
        this.cells = cells;
    }

    private static Map<String, List<User>> index(
            Collection<User> users, ProfileField field, UnaryOperator<String> key) {
        return users.stream()
                .filter(user -> !user.details().profile().get(field).isEmpty())
                .collect(Collectors.groupingBy(
                        user -> key.apply(user.details().profile().get(field))));
    }

    /** Returns the account, or empty if there is none. Reports ambiguous, contradictory and damaged cells. */
    public Optional<User> find(SheetFile.Line line) {
        List<User> matches = List.of();
        Column matchedColumn = STUDENT_ID;
        for (Column column : List.of(STUDENT_ID, EMAIL, CARD)) {
            List<User> columnMatches = findCandidates(column, MangledNumbers.repairId(line.cell(column)));
            if (columnMatches.isEmpty()) {
                continue;
            }
            matches = matches.isEmpty()
                    ? columnMatches
                    : matches.stream().filter(columnMatches::contains).toList();
            if (matches.isEmpty()) {
                reportProblem(line, column, "and '" + line.cell(matchedColumn) + "' belong to different accounts");
                return Optional.empty();
            }
            matchedColumn = column;
        }
        if (matches.size() > 1) {
            reportProblem(line, matchedColumn, "matches " + matches.size() + " accounts: add the exact student ID");
        } else if (matches.isEmpty()) {
            for (Column column : List.of(STUDENT_ID, EMAIL, CARD)) {
                idResolver
                        .findIdCorruption(MangledNumbers.repairId(line.cell(column)))
                        .ifPresent(why -> reportProblem(line, column, why));
            }
        }
        return matches.stream().findFirst();
    }

    private List<User> findCandidates(Column column, String text) {
        if (text.isEmpty()) {
            return List.of();
        }
        if (column == CARD) {
            return byCard.getOrDefault(CardNumber.key(text), List.of());
        }
        // Some systems use the email address as the login name. So a value in the ID column is also tried as an email
        // address, and vice versa.
        List<User> withId = idResolver.findByStudentId(text);
        List<User> withEmail = byEmail.getOrDefault(TypedText.comparisonKey(text), List.of());
        return withEmail.isEmpty() || column == STUDENT_ID && !withId.isEmpty() ? withId : withEmail;
    }

    private void reportProblem(SheetFile.Line line, Column column, String text) {
        cells.reportProblem(line, column, "'" + line.cell(column) + "' " + text);
    }

    /** Returns the row's name, ID, email address and card, so that staff can contact somebody who has no account. */
    public static String describePerson(SheetFile.Line line) {
        return Excerpt.of(Stream.of(NAME, STUDENT_ID, EMAIL, CARD)
                .map(line::cell)
                .filter(cell -> !cell.isEmpty())
                .collect(Collectors.joining(", ")));
    }
}
