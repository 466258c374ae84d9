package dlsms.feature.imports.people;

import static dlsms.feature.imports.table.PeopleColumns.BLOCKED_UNTIL;
import static dlsms.feature.imports.table.PeopleColumns.VALID_UNTIL;

import dlsms.core.model.BlockCause;
import dlsms.core.model.ImportedDates;
import dlsms.feature.imports.table.CellReader;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.dates.DateTimeCells;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads from a library system's dates whether an account is expired or restricted, and when that will change. */
record AccountDates(LocalDate today, Set<String> columns, DateTimeCells dateParser) {

    /** How database exports write a missing date. */
    private static final Set<String> MISSING_DATE_VALUES = Set.of("", "NULL", "\\N", "0000-00-00");

    /** The serial number of 9999-12-31, which means "for ever". */
    private static final String MAX_DATE_SERIAL = "2958465";

    /** A date that is further ahead means "for ever" too. */
    private static final int YEARS_AHEAD_MAX = 100;

    /** Returns empty if the file has no expiry or restriction dates. */
    static Optional<AccountDates> of(SheetFile.Table file, LocalDate today) {
        if (Stream.of(VALID_UNTIL, BLOCKED_UNTIL).map(Column::name).noneMatch(file.columns()::contains)) {
            return Optional.empty();
        }
        return Optional.of(
                new AccountDates(today, Set.copyOf(file.columns()), file.dateParser(VALID_UNTIL, BLOCKED_UNTIL)));
    }

    /** Returns the blocks about which the file has a date column. */
    private Stream<BlockCause> causes() {
        return Stream.of(
                        Map.entry(VALID_UNTIL, BlockCause.VALID_UNTIL),
                        Map.entry(BLOCKED_UNTIL, BlockCause.BLOCKED_UNTIL))
                .filter(each -> columns.contains(each.getKey().name()))
                .map(Map.Entry::getValue);
    }

    /**
     * @param blocks whether each of the line's date columns blocks the account today
     * @param upcoming when that changes
     */
    record Result(Map<BlockCause, Boolean> blocks, ImportedDates upcoming) {}

    /** Older versions of Koha store a restriction as 0 or 1 instead of a date. */
    Result read(SheetFile.Line line, CellReader reader) {
        Optional<Boolean> isRestricted = CellReader.parseBoolean(line.cell(BLOCKED_UNTIL));
        Optional<LocalDate> lastDay = readDate(line, VALID_UNTIL, reader);
        Optional<LocalDate> restrictionEnd = isRestricted.isPresent()
                ? Optional.empty()
                : readDate(line, BLOCKED_UNTIL, reader).filter(today::isBefore);
        Map<BlockCause, Boolean> blocks = new EnumMap<>(BlockCause.class);
        blocks.put(BlockCause.VALID_UNTIL, lastDay.filter(today::isAfter).isPresent());
        blocks.put(BlockCause.BLOCKED_UNTIL, isRestricted.orElse(restrictionEnd.isPresent()));
        blocks.keySet().retainAll(causes().toList());
        return new Result(
                blocks,
                new ImportedDates(
                        lastDay.filter(this::isUpcoming).map(day -> reader.startOfDay(day.plusDays(1))),
                        restrictionEnd.filter(this::isUpcoming).map(reader::startOfDay)));
    }

    private boolean isUpcoming(LocalDate day) {
        return !day.isBefore(today) && day.isBefore(today.plusYears(YEARS_AHEAD_MAX));
    }

    /** Reads a date as it is written. A time of day after it, as in FOLIO's exports, is ignored. */
    private Optional<LocalDate> readDate(SheetFile.Line line, Column column, CellReader reader) {
        String cell = line.cell(column);
        if (MISSING_DATE_VALUES.contains(cell)) {
            return Optional.empty();
        }
        Optional<LocalDate> date = cell.equals(MAX_DATE_SERIAL)
                ? Optional.of(LocalDate.MAX)
                : dateParser.parse(cell).flatMap(DateTimeCells.ParsedDateTime::date);
        if (date.isEmpty()) {
            reader.reportProblem(line, column, "'" + cell + "' is not a clear date: write it like 2026-12-24");
        }
        return date;
    }
}
