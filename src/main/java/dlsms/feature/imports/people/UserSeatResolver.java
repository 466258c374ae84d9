package dlsms.feature.imports.people;

import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.TypedText;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.MangledNumbers;
import dlsms.feature.imports.table.PlaceCells;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the existing user and seat that a row refers to, or reports why it cannot. Not thread-safe. */
public final class UserSeatResolver {

    private final Map<String, List<User>> users;
    private final Map<String, List<Seat>> seatsByLabel;
    private final Map<String, List<Seat>> seatsByNumber;
    private final PlaceDirectory places;
    private final CellReader cells;
    private MangledNumbers mangledIds; // null until an ID matches no account

    public UserSeatResolver(Collection<User> users, Collection<Seat> seats, PlaceDirectory places, CellReader cells) {
        this.users = users.stream()
                .filter(user -> !user.isErased())
                .collect(Collectors.toMap(
                        user -> TypedText.comparisonKey(user.studentId()),
                        List::of,
                        (some, more) ->
                                Stream.concat(some.stream(), more.stream()).toList()));
        this.seatsByLabel =
                seats.stream().collect(Collectors.groupingBy(seat -> TypedText.comparisonKey(seat.label())));
        this.seatsByNumber = seats.stream().collect(Collectors.groupingBy(seat -> Integer.toString(seat.number())));
        this.places = places;
        this.cells = cells;
    }

    /**
     * Returns the user with exactly this student ID. If there is none, returns all users whose ID has the same
     * {@link TypedText#comparisonKey}.
     */
    List<User> findByStudentId(String id) {
        List<User> candidates = users.getOrDefault(TypedText.comparisonKey(id), List.of());
        return candidates.stream()
                .filter(user -> user.studentId().equals(id))
                .findFirst()
                .map(List::of)
                .orElse(candidates);
    }

    /**
     * Checks whether an ID that matches no account was corrupted by a spreadsheet program. Returns a description of the
     * damage, or empty if the ID looks intact.
     */
    Optional<String> findIdCorruption(String id) {
        if (mangledIds == null) {
            mangledIds = new MangledNumbers(users.keySet().stream());
        }
        return mangledIds.findProblem(id, false);
    }

    /**
     * Returns the seat that matches all seat columns of the row. Branch and area are optional if the label is unique.
     */
    public Optional<Seat> findSeat(SheetFile.Line line) {
        String number = MangledNumbers.repairNumber(line.cell(SeatColumns.NUMBER));
        String label = line.cell(SeatColumns.LABEL);
        Column column = number.isEmpty() ? SeatColumns.LABEL : SeatColumns.NUMBER;
        if (number.isEmpty() && label.isEmpty()) {
            cells.reportProblem(line, column, "the seat is missing");
            return Optional.empty();
        }
        List<Seat> named =
                number.isEmpty() ? seatsByLabel.get(TypedText.comparisonKey(label)) : seatsByNumber.get(number);
        List<Seat> matchingSeats = Stream.ofNullable(named)
                .flatMap(List::stream)
                .filter(seat -> (label.isEmpty() || TypedText.areEquivalent(label, seat.label()))
                        && PlaceCells.matches(line, Scope.of(seat), places))
                .toList();
        List<Seat> preferredSeats = matchingSeats.stream()
                .filter(seat -> matchingSeats.size() == 1 || !seat.details().retired())
                .toList();
        if (preferredSeats.size() == 1) {
            return Optional.of(preferredSeats.getFirst());
        }
        SheetFile.Line withNames = PlaceCells.withNames(line, places);
        String input = Stream.of(withNames.cell(SeatColumns.BRANCH), withNames.cell(SeatColumns.AREA), label, number)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", ", "'", "'"));
        cells.reportProblem(
                line,
                column,
                matchingSeats.isEmpty()
                        ? "there is no seat " + input + ": import the seats first"
                        : input + " matches " + matchingSeats.size()
                                + " seats: add the library and the area, or the number");
        return Optional.empty();
    }
}
