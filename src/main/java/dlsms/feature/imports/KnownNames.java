package dlsms.feature.imports;

import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.value.TypedText;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the existing user and seat that a row refers to, or reports why it cannot. Not thread-safe. */
final class KnownNames {

    private final Map<String, List<User>> users;
    private final Digits ids;
    private final Map<String, List<Seat>> byLabel;
    private final Map<String, List<Seat>> byNumber;
    private final TableRows cells;

    KnownNames(List<User> users, List<Seat> seats, TableRows cells) {
        this.users = users.stream()
                .filter(user -> !user.isErased())
                .collect(Collectors.toMap(
                        user -> TypedText.key(user.studentId()),
                        List::of,
                        (some, more) ->
                                Stream.concat(some.stream(), more.stream()).toList()));
        this.ids = new Digits(this.users.keySet().stream());
        this.byLabel = seats.stream().collect(Collectors.groupingBy(seat -> TypedText.key(seat.label())));
        this.byNumber = seats.stream().collect(Collectors.groupingBy(seat -> Integer.toString(seat.number())));
        this.cells = cells;
    }

    /** Returns the user with exactly this student ID, or else all users with another spelling of it. */
    List<User> withId(String id) {
        List<User> alike = users.getOrDefault(TypedText.key(id), List.of());
        return alike.stream()
                .filter(user -> user.studentId().equals(id))
                .findFirst()
                .map(List::of)
                .orElse(alike);
    }

    /** Returns how a spreadsheet has damaged an unknown ID, or empty if it looks intact. */
    Optional<String> damage(String id) {
        return ids.problem(id, false);
    }

    Optional<User> user(SheetFile.Line line) {
        String id = Digits.repaired(line.cell(PeopleColumns.ID));
        Optional<User> found = withId(id).size() == 1 ? withId(id).stream().findFirst() : Optional.empty();
        if (found.isEmpty()) {
            String why = damage(id).orElse("has no account: import the people first");
            cells.problem(line, PeopleColumns.ID, id.isEmpty() ? "the student ID is missing" : "'" + id + "' " + why);
        }
        return found;
    }

    /**
     * Returns the seat that matches all seat columns of the row. Branch and area are optional if the label is unique.
     */
    Optional<Seat> seat(SheetFile.Line line) {
        String number = Digits.repairedNumber(line.cell(SeatTable.NUMBER));
        String label = line.cell(SeatTable.LABEL);
        Column column = number.isEmpty() ? SeatTable.LABEL : SeatTable.NUMBER;
        if (number.isEmpty() && label.isEmpty()) {
            cells.problem(line, column, "the seat is missing");
            return Optional.empty();
        }
        List<Seat> named = number.isEmpty() ? byLabel.get(TypedText.key(label)) : byNumber.get(number);
        List<Seat> fitting = Stream.ofNullable(named)
                .flatMap(List::stream)
                .filter(seat -> fits(label, seat.label())
                        && fits(line.cell(SeatTable.BRANCH), seat.branch())
                        && fits(line.cell(SeatTable.AREA), seat.area()))
                .toList();
        List<Seat> meant = fitting.stream()
                .filter(seat -> fitting.size() == 1 || !seat.details().retired())
                .toList();
        if (meant.size() == 1) {
            return Optional.of(meant.getFirst());
        }
        String typed = Stream.of(line.cell(SeatTable.BRANCH), line.cell(SeatTable.AREA), label, number)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", ", "'", "'"));
        cells.problem(
                line,
                column,
                fitting.isEmpty()
                        ? "there is no seat " + typed + ": import the seats first"
                        : typed + " can be " + fitting.size() + " seats: add the branch and the area, or the number");
        return Optional.empty();
    }

    static boolean fits(String typed, String name) {
        return typed.isEmpty() || TypedText.same(typed, name);
    }
}
