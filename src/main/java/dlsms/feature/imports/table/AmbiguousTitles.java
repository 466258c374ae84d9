package dlsms.feature.imports.table;

import static dlsms.feature.imports.table.SeatColumns.ACTIVE;
import static dlsms.feature.imports.table.SeatColumns.LABEL;
import static dlsms.feature.imports.table.SeatColumns.NUMBER;

import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.TypedText;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.ProductMapping;
import dlsms.integration.sheet.SheetFile;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Infers the meaning of an ambiguous column title from the column's values, unless the user has mapped it.
 *
 * <p>If "Seat number" fits both labels and internal numbers, the import asks for a mapping. The title {@code number}
 * always means the internal number.
 */
final class AmbiguousTitles {

    /**
     * How the value in a "Seat number" column matches the seats of the row's branch and area. It can match nothing, a
     * seat's id, a seat's label, the id and label of the same seat, or one seat's id and another seat's label.
     */
    private enum Match {
        NOTHING,
        ID,
        LABEL,
        SAME_SEAT,
        TWO_SEATS
    }

    private AmbiguousTitles() {}

    static SheetFile resolve(SheetFile.Table file, ImportJob job) {
        SheetFile.Table table =
                hasUnrelatedStatusColumn(file, job.mapping()) ? file.withColumnRenamed(ACTIVE, "") : file;
        return unmappedTitle(table, NUMBER, job.mapping())
                .filter(title -> !Column.key(title).equals(NUMBER.name()))
                .map(title -> resolveSeatNumber(table, title, job))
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

    /**
     * Returns whether a seat table's "Status" column means something other than active or inactive, such as occupied.
     */
    private static boolean hasUnrelatedStatusColumn(SheetFile.Table table, Mapping mapping) {
        return unmappedTitle(table, ACTIVE, mapping)
                        .map(Column::key)
                        .filter(ACTIVE.fallbackTitles()::contains)
                        .isPresent()
                && table.product().map(ProductMapping::titles).orElse(List.of()).isEmpty()
                && mapping.words().stream().noneMatch(word -> word.column().equals(ACTIVE.name()))
                && table.lines().stream()
                        .noneMatch(line ->
                                ActiveStatusWords.parse(line.cell(ACTIVE)).isPresent());
    }

    private static SheetFile resolveSeatNumber(SheetFile.Table table, String title, ImportJob job) {
        SheetFile.Table mappedTable = new PlaceCells(job.mapping().applyTo(table), job).withIds();
        Set<Match> matches = findMatches(mappedTable, job.read(state -> List.copyOf(state.seats())), job.places());
        boolean canBeLabels = !mappedTable.columns().contains(LABEL.name());
        boolean canBeIds = !matches.contains(Match.NOTHING) && !matches.contains(Match.LABEL);
        if (canBeLabels && !canBeIds && !matches.contains(Match.ID)) {
            return table.withColumnRenamed(NUMBER, LABEL.name());
        }
        if (!matches.contains(Match.TWO_SEATS) && (canBeIds || !canBeLabels)) {
            return table;
        }
        return new SheetFile.Unreadable(
                "'" + title + "' can hold the labels of seats or their internal numbers: match it to one of the two",
                table.withColumnRenamed(NUMBER, "").titles(),
                table.titleRow());
    }

    private static Set<Match> findMatches(SheetFile.Table table, List<Seat> seats, PlaceDirectory places) {
        var byId = seats.stream().collect(Collectors.toMap(seat -> Integer.toString(seat.number()), seat -> seat));
        var byLabel = seats.stream().collect(Collectors.groupingBy(seat -> TypedText.comparisonKey(seat.label())));
        Set<Match> matches = EnumSet.noneOf(Match.class);
        for (SheetFile.Line line : table.lines()) {
            ImportJob.checkCancelled();
            String cell = line.cell(NUMBER);
            if (!cell.isEmpty()) {
                String number = MangledNumbers.repairNumber(cell);
                Predicate<Seat> isInPlace = seat -> PlaceCells.matches(line, Scope.of(seat), places);
                matches.add(classifyMatch(
                        line,
                        Optional.ofNullable(byId.get(number)).filter(isInPlace),
                        byLabel
                                .getOrDefault(TypedText.comparisonKey(cell), byLabel.getOrDefault(number, List.of()))
                                .stream()
                                .filter(isInPlace)
                                .toList()));
            }
        }
        return matches;
    }

    private static Match classifyMatch(SheetFile.Line line, Optional<Seat> seatById, List<Seat> seatsWithLabel) {
        if (seatById.isEmpty()) {
            return seatsWithLabel.isEmpty() ? Match.NOTHING : Match.LABEL;
        }
        String label = line.cell(LABEL);
        if (seatsWithLabel.isEmpty()
                || !label.isEmpty()
                        && TypedText.areEquivalent(label, seatById.get().label())) {
            return Match.ID;
        }
        return seatsWithLabel.equals(List.of(seatById.get())) ? Match.SAME_SEAT : Match.TWO_SEATS;
    }
}
