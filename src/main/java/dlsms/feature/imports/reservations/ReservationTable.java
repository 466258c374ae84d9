package dlsms.feature.imports.reservations;

import static dlsms.feature.imports.reservations.ReservationColumns.CHECKED_IN;
import static dlsms.feature.imports.reservations.ReservationColumns.CHECKED_OUT;
import static dlsms.feature.imports.reservations.ReservationColumns.CONTINUED;
import static dlsms.feature.imports.reservations.ReservationColumns.CREATED;
import static dlsms.feature.imports.reservations.ReservationColumns.DATE;
import static dlsms.feature.imports.reservations.ReservationColumns.END;
import static dlsms.feature.imports.reservations.ReservationColumns.PARTY_SIZE;
import static dlsms.feature.imports.reservations.ReservationColumns.PROOF;
import static dlsms.feature.imports.reservations.ReservationColumns.RELEASED;
import static dlsms.feature.imports.reservations.ReservationColumns.SOURCE_ID;
import static dlsms.feature.imports.reservations.ReservationColumns.START;
import static dlsms.feature.imports.reservations.ReservationColumns.STATUS;

import dlsms.core.model.ImportSource;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.ImportReservations.Extras;
import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.Slot;
import dlsms.feature.imports.people.RowUserResolver;
import dlsms.feature.imports.people.UserSeatResolver;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.MangledNumbers;
import dlsms.feature.imports.table.PeopleColumns;
import dlsms.feature.imports.table.Placeholders;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.RemarkLines;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.dates.DateTimeCells;
import dlsms.integration.sheet.dates.DateTimeCells.ParsedDateTime;
import dlsms.integration.sheet.text.ErrorValues;
import dlsms.service.LocalTimeResolver;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the rows of a reservations table. Not thread-safe. */
final class ReservationTable {

    private static final int SAMPLED_ROWS_MAX = 1_000;
    private static final Optional<String> NO_ID = Optional.of("");
    private static final Pattern PARTY_SIZE_PATTERN = Pattern.compile("[1-9][0-9]{0,2}|1000");
    private static final Duration DURATION_MAX = Policy.DEFAULT.reservationMax();
    private static final Duration STAY_DURATION_MIN = Duration.ofMinutes(1);

    private final DateTimeCells dateParser;
    private final UserSeatResolver seatResolver;
    private final RowUserResolver userResolver;
    private final boolean hasStatusColumn;
    private final boolean isOwnExport;
    private final Calendars calendars;
    private final Instant now;
    private final CellReader cells;

    ReservationTable(
            SheetFile.Table table,
            UserSeatResolver seatResolver,
            RowUserResolver userResolver,
            Calendars calendars,
            Instant now,
            CellReader cells) {
        this.dateParser = createDateParser(table);
        this.seatResolver = seatResolver;
        this.userResolver = userResolver;
        this.hasStatusColumn = table.columns().contains(STATUS.name());
        this.isOwnExport = table.columns().contains(CONTINUED.name());
        this.calendars = calendars;
        this.now = now;
        this.cells = cells;
        TwelveHourClock.check(table, dateParser).ifPresent(cells::reportProblem);
    }

    /**
     * Creates a date parser that uses the table's order of day and month, as inferred from its dates. If the dates fit
     * both orders, start dates that have a weekday name but no year are examined. The order in which those dates fall
     * on the named weekdays is chosen.
     */
    private static DateTimeCells createDateParser(SheetFile.Table table) {
        List<SheetFile.Line> linesWithoutYear = table.lines().stream()
                .limit(SAMPLED_ROWS_MAX)
                .filter(line -> DateTimeCells.lacksYear(line.cell(START)))
                .toList();
        return table.dateParser(DATE, START, END, CREATED, CHECKED_IN, CHECKED_OUT)
                .withOrderMatching(parser -> linesWithoutYear.stream()
                        .allMatch(line -> parser.parseWithoutYear(line.cell(START), line.cell(CREATED))
                                .isPresent()));
    }

    /**
     * Returns whether the file has a status column. A file without that column can't undo a stored cancellation or
     * no-show.
     */
    boolean hasStatusColumn() {
        return hasStatusColumn;
    }

    /** Returns whether the table consists of {@link ExportedRows}, whose times are exact. */
    boolean isOwnExport() {
        return isOwnExport;
    }

    /** Returns an error message naming the missing required columns, or empty if all are present. */
    static Optional<String> checkRequiredColumns(SheetFile.Table table) {
        Column seat = table.columns().contains(SeatColumns.NUMBER.name()) ? SeatColumns.NUMBER : SeatColumns.LABEL;
        List<String> missingColumns = Stream.of(seat, END)
                .map(Column::name)
                .filter(name -> !table.columns().contains(name))
                .toList();
        return missingColumns.isEmpty()
                ? Optional.empty()
                : Optional.of("the file needs the column '" + String.join("' or '", missingColumns)
                        + "': match a column to it");
    }

    /** Returns whether the line is a remark, such as a total, rather than a data row. */
    static boolean isRemarkLine(SheetFile.Line line) {
        return line.cell(END).isEmpty() && RemarkLines.isRemark(line, PeopleColumns.STUDENT_ID);
    }

    /** Parses a row, or reports its problems and returns empty. */
    Optional<ReservationRow> read(SheetFile.Line line) {
        if (cells.isSkipped(line)) {
            return Optional.empty();
        }
        int problemCountBefore = cells.problemCount();
        Optional<User> user = userResolver.find(line);
        Optional<Seat> seat = seatResolver.findSeat(line);
        groupByBooking(line, user, seat);
        Optional<Status> status =
                hasStatusColumn ? ReservationColumns.parseStatus(line.cell(STATUS)) : Optional.of(Status.CONFIRMED);
        if (status.isEmpty()) {
            cells.reportBadValue(line, STATUS, "must be confirmed, completed, no-show or cancelled");
        }
        if (seat.isEmpty()) {
            return Optional.empty(); // without the seat there is no time zone
        }
        if (!calendars.hasZone(Scope.of(seat.get())) && hasLocalTime(line)) {
            cells.reportProblem(line, START, LocalTimeResolver.ZONE_MISSING);
        }
        // Use the JDK's time zone rules, because the offsets in the state go back only to last year.
        ZoneId zone = ZoneId.of(calendars.at(seat.get()).zone().zone());
        Optional<ReservationRow> row = readSlot(line, zone)
                .map(slot -> status.filter(Status::occupiesSeat).isPresent() ? endAtCheckOut(line, slot, zone) : slot)
                .flatMap(slot -> status.map(statusInFile -> toRow(line, user, seat.get(), zone, slot, statusInFile)));
        return cells.problemCount() == problemCountBefore ? row : Optional.empty();
    }

    private boolean hasLocalTime(SheetFile.Line line) {
        return Stream.of(START, END, CREATED, CHECKED_IN, CHECKED_OUT, RELEASED)
                .map(line::cell)
                .anyMatch(cell -> !isEmptyCell(cell)
                        && dateParser
                                .parse(cell)
                                .flatMap(ParsedDateTime::offset)
                                .isEmpty());
    }

    /**
     * Groups the rows that belong to the same booking, so that they are imported or skipped together. If one row were
     * skipped and imported later, it would replace the row that was imported first.
     */
    private void groupByBooking(SheetFile.Line line, Optional<User> user, Optional<Seat> seat) {
        if (!isEmptyCell(line.cell(SOURCE_ID))) {
            cells.addToGroup(line, "id " + line.cell(SOURCE_ID));
        } else if (user.isPresent() && seat.isPresent()) {
            cells.addToGroup(
                    line,
                    user.get().number() + " " + seat.get().number() + " " + line.cell(DATE) + " " + line.cell(START));
        }
    }

    private ReservationRow toRow(
            SheetFile.Line line, Optional<User> user, Seat seat, ZoneId zone, Slot slot, Status statusInFile) {
        Optional<Instant> created = readOptionalTime(line, CREATED, slot, zone).filter(time -> !time.isAfter(now));
        Optional<Instant> checkInTime = readOptionalTime(line, CHECKED_IN, slot, zone);
        if (checkInTime.isPresent() && statusInFile == Status.NO_SHOW) {
            cells.reportProblem(line, CHECKED_IN, "a no-show can't have a check-in");
        }
        boolean isFuture = slot.start().isAfter(now);
        if (isFuture && checkInTime.isEmpty() && (statusInFile == Status.COMPLETED || statusInFile == Status.NO_SHOW)) {
            cells.reportProblem(
                    line, STATUS, "'" + line.cell(STATUS) + "' isn't possible for a reservation that hasn't started");
        }
        Status blockingStatus = slot.end().isAfter(now) ? Status.CONFIRMED : Status.COMPLETED;
        Status status = statusInFile.occupiesSeat() ? blockingStatus : statusInFile;
        Optional<Integer> partySize = readPartySize(line);
        var commandRow = new Row(
                user.map(User::id).orElse(Reservation.ANONYMOUS_USER),
                seat.id(),
                slot,
                status,
                created.orElse(isFuture ? now : slot.start()),
                checkInTime,
                readSourceId(line),
                readExtras(line, slot, zone, status, partySize.orElse(1)));
        String person =
                user.map(User::studentId).orElseGet(() -> status.isOpen() ? RowUserResolver.describePerson(line) : "");
        return ReservationRow.of(
                line.row(), commandRow, person, seat, zone, created.isPresent(), partySize.isPresent());
    }

    private Extras readExtras(SheetFile.Line line, Slot slot, ZoneId zone, Status status, int partySize) {
        boolean continued = cells.parseBoolean(line, CONTINUED).orElse(false);
        Optional<Instant> released = readOptionalTime(line, RELEASED, slot, zone);
        return new Extras(
                partySize,
                continued && !status.isOpen(),
                status.occupiesSeat() ? Optional.empty() : released,
                readProof(line));
    }

    private Optional<Integer> readPartySize(SheetFile.Line line) {
        String cell = MangledNumbers.repairNumber(line.cell(PARTY_SIZE));
        if (PARTY_SIZE_PATTERN.matcher(cell).matches()) {
            return Optional.of(Integer.parseInt(cell));
        }
        if (!isEmptyCell(cell) && !cell.equals("0")) {
            cells.reportProblem(line, PARTY_SIZE, "'" + cell + "' is not a number of people from 1 to 1000");
        }
        return Optional.empty();
    }

    private Optional<Proof> readProof(SheetFile.Line line) {
        String cell = line.cell(PROOF);
        Optional<Proof> proof = Stream.of(Proof.values())
                .filter(each -> each.name().equalsIgnoreCase(cell))
                .findFirst();
        if (proof.isEmpty() && !isEmptyCell(cell)) {
            cells.reportProblem(line, PROOF, "'" + cell + "' must be network, code, desk or gate");
        }
        return proof;
    }

    /**
     * Returns whether a cell is empty or contains only placeholders for missing values. A cell that was joined from a
     * date column and a time column can contain two placeholders.
     */
    private static boolean isEmptyCell(String cell) {
        return cell.isEmpty() || Stream.of(cell.split(" ")).allMatch(Placeholders::isMissingValue);
    }

    /**
     * Converts a parsed time to an instant. In files from other systems, the seconds are dropped. Spreadsheet programs
     * may drop them when saving, and a saved copy must give the same result as the original.
     */
    private Instant toInstant(ParsedDateTime moment, LocalDate day, ZoneId zone) {
        return moment.toInstant(day, zone).plus(isOwnExport ? moment.seconds() : Duration.ZERO);
    }

    private Optional<String> readSourceId(SheetFile.Line line) {
        String id = line.cell(SOURCE_ID);
        if (ErrorValues.isError(id)) {
            cells.reportProblem(line, SOURCE_ID, ErrorValues.ERROR_MESSAGE);
        } else if (id.length() > ImportSource.ID_CHARS_MAX) {
            cells.reportProblem(
                    line, SOURCE_ID, "the booking ID has more than " + ImportSource.ID_CHARS_MAX + " characters");
        }
        return isEmptyCell(id) ? NO_ID : Optional.of(MangledNumbers.repairNumber(id));
    }

    private Optional<Slot> readSlot(SheetFile.Line line, ZoneId zone) {
        Optional<ParsedDateTime> start = readDateTime(line, START);
        Optional<ParsedDateTime> end = readDateTime(line, END);
        Optional<LocalDate> day = start.flatMap(from -> from.date().or(() -> readDate(line)));
        if (day.isEmpty() || end.isEmpty()) {
            return Optional.empty();
        }
        if (TwelveHourClock.isAmbiguous(start.get(), end.get())) {
            cells.reportProblem(
                    line,
                    END,
                    "'" + line.cell(START) + "' to '" + line.cell(END)
                            + "' can be morning or afternoon: add am and pm, or write times such as 13:00");
            return Optional.empty();
        }
        // 22:00 to 02:00 ends on the next day, but 9:00 to 5:00 does not, because it may mean 5 p.m.
        int endMinutes = end.get().minutes();
        boolean isNextDay = endMinutes < start.get().minutes()
                && (endMinutes == 0 || start.get().minutes() >= TwelveHourClock.NOON_MINUTES);
        var slot = new Slot(
                toInstant(start.get(), day.get(), zone),
                toInstant(end.get(), day.get().plusDays(isNextDay ? 1 : 0), zone));
        Optional<String> problem = validateSlot(slot);
        problem.ifPresent(text -> cells.reportProblem(line, END, "'" + line.cell(END) + "' " + text));
        return problem.isEmpty() ? Optional.of(slot) : Optional.empty();
    }

    /** Ends the slot at an early check-out, because the other system may have given the seat to somebody else. */
    private Slot endAtCheckOut(SheetFile.Line line, Slot slot, ZoneId zone) {
        if (isEmptyCell(line.cell(CHECKED_OUT))) {
            return slot;
        }
        LocalDate day = slot.start().atZone(zone).toLocalDate();
        Instant earliest = slot.start().plus(STAY_DURATION_MIN);
        return readDateTime(line, CHECKED_OUT)
                .map(checkOut -> toInstant(
                        checkOut, checkOut.toInstant(day, zone).isBefore(slot.start()) ? day.plusDays(1) : day, zone))
                .map(checkOut -> checkOut.isBefore(earliest) ? earliest : checkOut)
                .filter(checkOut -> checkOut.isBefore(slot.end()) && !checkOut.isAfter(now))
                .map(checkOut -> new Slot(slot.start(), checkOut))
                .orElse(slot);
    }

    private Optional<String> validateSlot(Slot slot) {
        if (!slot.length().isPositive()) {
            return Optional.of("is not after the start");
        }
        if (slot.length().compareTo(DURATION_MAX) > 0) {
            return Optional.of("is more than " + DURATION_MAX.toHours() + " hours after the start");
        }
        if (slot.start().isBefore(Instant.EPOCH)) {
            return Optional.of("is before 1970");
        }
        return Optional.empty();
    }

    private Optional<LocalDate> readDate(SheetFile.Line line) {
        String cell = line.cell(DATE);
        Optional<LocalDate> day = dateParser.parseDate(cell);
        if (cell.isEmpty()) {
            cells.reportProblem(line, START, "'" + line.cell(START) + "' has no date: write it like 2026-12-24 08:00");
        } else if (day.isEmpty()) {
            cells.reportBadValue(line, DATE, formatParseError(cell, "date", "2026-12-24"));
        }
        return day;
    }

    /** Reads an optional time that must not be after the slot's end. A time without a date is on the start day. */
    private Optional<Instant> readOptionalTime(SheetFile.Line line, Column column, Slot slot, ZoneId zone) {
        if (isEmptyCell(line.cell(column))) {
            return Optional.empty();
        }
        Optional<Instant> found = readDateTime(line, column)
                .map(moment -> toInstant(moment, slot.start().atZone(zone).toLocalDate(), zone));
        if (found.filter(slot.end()::isBefore).isPresent()) {
            cells.reportProblem(line, column, "'" + line.cell(column) + "' is after the end");
        }
        return found;
    }

    private Optional<ParsedDateTime> readDateTime(SheetFile.Line line, Column column) {
        Optional<ParsedDateTime> moment = dateParser
                .parse(line.cell(column))
                .or(() -> dateParser.parseWithoutYear(line.cell(column), line.cell(CREATED)));
        if (moment.isEmpty()) {
            cells.reportBadValue(line, column, formatParseError(line.cell(column), "time", "2026-12-24 08:00"));
        }
        return moment;
    }

    private String formatParseError(String cell, String kind, String example) {
        if (DateTimeCells.lacksYear(cell)) {
            return "has no year, and its weekday and the column 'created' don't determine one: write it like "
                    + example;
        }
        String why = dateParser
                .errorMessage(cell)
                .orElse(DateTimeCells.isAmbiguous(cell) ? "could mean two different dates" : "is not a " + kind);
        return why + ": write it like " + example;
    }
}
