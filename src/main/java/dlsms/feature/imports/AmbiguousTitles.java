package dlsms.feature.imports;

import static dlsms.feature.imports.SeatTable.ACTIVE;
import static dlsms.feature.imports.SeatTable.AREA;
import static dlsms.feature.imports.SeatTable.BRANCH;
import static dlsms.feature.imports.SeatTable.LABEL;
import static dlsms.feature.imports.SeatTable.NUMBER;

import dlsms.core.seat.Seat;
import dlsms.core.seat.value.TypedText;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.ProductMapping;
import dlsms.integration.sheet.SheetFile;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides from the values what a title with several meanings stands for, unless the user has mapped it. */
final class AmbiguousTitles {

    /** What a row's "Seat number" matches among the seats of its branch and area. */
    private enum Fit {
        NOTHING,
        ID,
        LABEL,
        SAME_SEAT,
        TWO_SEATS
    }

    private AmbiguousTitles() {}

    static SheetFile resolve(SheetFile.Table file, ImportJob job) {
        SheetFile.Table table = hasOtherStatus(file, job.mapping()) ? file.renamed(ACTIVE, "") : file;
        return unmappedTitle(table, NUMBER, job.mapping())
                .filter(title -> !Column.key(title).equals(NUMBER.name()))
                .map(title -> seatNumber(table, title, job))
                .orElse(table);
    }

    private static Optional<String> unmappedTitle(SheetFile.Table table, Column column, Mapping mapping) {
        if (mapping.columns().containsValue(column.name())) {
            return Optional.empty();
        }
        return table.titles().keySet().stream()
                .filter(title -> table.titles().get(title).equals(column.name()))
                .findFirst();
    }

    /** Returns whether the "Status" of seats is about something else, such as being occupied. */
    private static boolean hasOtherStatus(SheetFile.Table table, Mapping mapping) {
        return unmappedTitle(table, ACTIVE, mapping)
                        .map(Column::key)
                        .filter(ACTIVE.vague()::contains)
                        .isPresent()
                && table.product().map(ProductMapping::titles).orElse(List.of()).isEmpty()
                && mapping.words().stream().noneMatch(word -> word.column().equals(ACTIVE.name()))
                && table.lines().stream()
                        .noneMatch(line -> ActivityWords.of(line.cell(ACTIVE)).isPresent());
    }

    private static SheetFile seatNumber(SheetFile.Table table, String title, ImportJob job) {
        SheetFile.Table mapped = job.mapping().applyTo(table);
        Set<Fit> fits = fits(mapped, job.read(state -> List.copyOf(state.seats())));
        boolean canBeLabels = !mapped.columns().contains(LABEL.name());
        boolean canBeIds = !fits.contains(Fit.NOTHING) && !fits.contains(Fit.LABEL);
        if (canBeLabels && !canBeIds && !fits.contains(Fit.ID)) {
            return table.renamed(NUMBER, LABEL.name());
        }
        if (!fits.contains(Fit.TWO_SEATS) && (canBeIds || !canBeLabels)) {
            return table;
        }
        return new SheetFile.Unreadable(
                "'" + title + "' can hold the labels of seats or their internal numbers: map it to 'label' or 'number'",
                table.renamed(NUMBER, "").titles());
    }

    private static Set<Fit> fits(SheetFile.Table table, List<Seat> seats) {
        var byId = seats.stream().collect(Collectors.toMap(seat -> Integer.toString(seat.number()), seat -> seat));
        var byLabel = seats.stream().collect(Collectors.groupingBy(seat -> TypedText.key(seat.label())));
        Set<Fit> fits = EnumSet.noneOf(Fit.class);
        for (SheetFile.Line line : table.lines()) {
            ImportJob.checkCancelled();
            String cell = line.cell(NUMBER);
            if (!cell.isEmpty()) {
                String number = Digits.repairedNumber(cell);
                fits.add(fit(
                        line,
                        Optional.ofNullable(byId.get(number)).filter(seat -> isInPlace(seat, line)),
                        byLabel.getOrDefault(TypedText.key(cell), byLabel.getOrDefault(number, List.of())).stream()
                                .filter(seat -> isInPlace(seat, line))
                                .toList()));
            }
        }
        return fits;
    }

    private static Fit fit(SheetFile.Line line, Optional<Seat> withId, List<Seat> withLabel) {
        if (withId.isEmpty()) {
            return withLabel.isEmpty() ? Fit.NOTHING : Fit.LABEL;
        }
        String label = line.cell(LABEL);
        if (withLabel.isEmpty()
                || !label.isEmpty() && TypedText.same(label, withId.get().label())) {
            return Fit.ID;
        }
        return withLabel.equals(List.of(withId.get())) ? Fit.SAME_SEAT : Fit.TWO_SEATS;
    }

    private static boolean isInPlace(Seat seat, SheetFile.Line line) {
        return (line.cell(BRANCH).isEmpty() || TypedText.same(line.cell(BRANCH), seat.branch()))
                && (line.cell(AREA).isEmpty() || TypedText.same(line.cell(AREA), seat.area()));
    }
}
