package dlsms.feature.imports.table;

import dlsms.core.model.LoanPlace;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.value.TypedText;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.text.CellText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the library's records say about the rows that look like headings or footers.
 *
 * @param dataRows the numbers of those that are read as data nevertheless
 * @param warnings about those that are skipped
 */
public record RemarkRows(Set<Integer> dataRows, List<ImportReport.Conflict> warnings) {

    /** Skips all remarks, and warns of those that name a branch, an area, a seat, a locker or a student ID. */
    static RemarkRows warnOfKnownNames(ImportJob job, SheetFile.Table table, Predicate<SheetFile.Line> isRemark) {
        List<SheetFile.Line> remarks = table.lines().stream()
                .filter(isRemark)
                .limit(ImportReport.LISTED_MAX)
                .toList();
        Set<String> candidates = remarks.stream()
                .flatMap(RemarkRows::textsOf)
                .map(TypedText::comparisonKey)
                .collect(Collectors.toSet());
        Set<String> known = candidates.isEmpty()
                ? Set.of()
                : readNames(job)
                        .map(TypedText::comparisonKey)
                        .filter(candidates::contains)
                        .collect(Collectors.toSet());
        return new RemarkRows(
                Set.of(),
                remarks.stream()
                        .flatMap(line -> findWarning(line, known).stream())
                        .toList());
    }

    /** Leaves out numbers, because a total often equals a seat's label. */
    private static Stream<String> textsOf(SheetFile.Line line) {
        return line.cells().values().stream().filter(cell -> !cell.isEmpty() && !CellText.isDigits(cell));
    }

    private static Stream<String> readNames(ImportJob job) {
        Collection<Seat> seats = job.read(state -> state.seats());
        List<LoanPlace> places = job.read(state -> List.copyOf(state.loans().places()));
        Collection<User> users = job.read(state -> state.users());
        return Stream.of(
                        job.places().allNames(),
                        seats.stream().map(Seat::label),
                        places.stream().map(LoanPlace::label),
                        users.stream().map(User::studentId))
                .flatMap(names -> names);
    }

    private static Optional<ImportReport.Conflict> findWarning(SheetFile.Line line, Set<String> known) {
        return textsOf(line)
                .filter(text -> known.contains(TypedText.comparisonKey(text)))
                .findFirst()
                .map(name -> new ImportReport.Conflict(
                        line.row(),
                        name,
                        "the row looks like a heading or a total and is skipped, although '" + name
                                + "' exists in the library",
                        true));
    }
}
