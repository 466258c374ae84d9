package dlsms.feature.imports.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.command.ImportReservations.Extras;
import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.TypedText;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.PeopleColumns;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.feature.imports.table.Upload;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetWriter;
import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ImportableSize;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Inputs;
import dlsms.service.ReservationSnapshot;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the reservations of a period as a table that can be imported again. Not thread-safe.
 *
 * <p>Importing an export into its own cluster changes nothing. A seat whose label is empty or not unique is exported by
 * number, so it needs the same number in the importing cluster.
 */
public final class ReservationExport {

    private static final Logger LOG = LoggerFactory.getLogger(ReservationExport.class);

    private static final DateTimeFormatter OFFSET_FORMAT = DateTimeFormatter.ofPattern("x", Locale.ROOT);

    private static final List<String> HEADER = Stream.of(
                    ReservationColumns.SOURCE_ID,
                    PeopleColumns.STUDENT_ID,
                    SeatColumns.BRANCH,
                    SeatColumns.AREA,
                    SeatColumns.LABEL,
                    SeatColumns.NUMBER,
                    ReservationColumns.START,
                    ReservationColumns.END,
                    ReservationColumns.STATUS,
                    ReservationColumns.CREATED,
                    ReservationColumns.CHECKED_IN,
                    ReservationColumns.PROOF,
                    ReservationColumns.RELEASED,
                    ReservationColumns.CONTINUED,
                    ReservationColumns.PARTY_SIZE,
                    ReservationColumns.ROOM_ANSWER)
            .map(Column::name)
            .toList();

    /** The row order. It doesn't depend on the reservations' numbers, which change in an import. */
    private static final Comparator<ReservationRow> ROW_ORDER = Comparator.comparingLong(ReservationRow::start)
            .thenComparing(ReservationRow::id)
            .thenComparingInt(row -> row.seat().number());

    private final ReservationData data;
    private final Days days;
    private final ExportedRows rowConverter;
    private final Map<String, List<Seat>> seatsByLabel;
    private final Map<Scope, List<String>> areaKeys = new HashMap<>();
    private final Map<SeatId, Place> seatDescriptions = new HashMap<>();
    private final List<Line> lines = new ArrayList<>();
    private final ImportableSize size = new ImportableSize();

    private record Line(ReservationRow row, String roomAnswer) {}

    /** The local days on which the exported reservations start, both included. */
    public record Days(LocalDate first, LocalDate last) {

        /** Parses two ISO dates. An empty one sets no limit. */
        public static Days of(String first, String last) {
            LocalDate from = first.isEmpty() ? LocalDate.EPOCH : Inputs.date("first_day", first);
            LocalDate until = last.isEmpty() ? LocalDate.MAX : Inputs.date("last_day", last);
            Inputs.check(Inputs.require(!from.isAfter(until), "first_day", "first_day is after last_day"));
            return new Days(from, until);
        }

        boolean contains(LocalDate day) {
            return !day.isBefore(first) && !day.isAfter(last);
        }

        /** Returns a period that includes the days in every time zone. */
        Slot inAnyZone() {
            return new Slot(
                    first.atStartOfDay().toInstant(ZoneOffset.MAX).minusSeconds(1),
                    last.atTime(LocalTime.MAX).toInstant(ZoneOffset.MIN));
        }
    }

    /**
     * @param number the seat's number, or empty if the label alone identifies the seat. Labels are preferred because
     *     the importing cluster may number its seats differently
     */
    private record Place(Seat seat, ZoneId zone, String number) {}

    ReservationExport(ReservationData data, Days days) {
        this.data = data;
        this.days = days;
        this.rowConverter = new ExportedRows(data.users());
        this.seatsByLabel = data.seats().seats().stream()
                .map(SeatSchedule::seat)
                .collect(Collectors.groupingBy(seat -> TypedText.comparisonKey(seat.label())));
    }

    private Place placeOf(SeatId id) {
        return seatDescriptions.computeIfAbsent(id, _ -> {
            Seat seat = data.seats().seat(id).orElseThrow().seat();
            boolean needsNumber = seat.label().isEmpty()
                    || seatsByLabel.get(TypedText.comparisonKey(seat.label())).stream()
                            .anyMatch(other ->
                                    !other.id().equals(id) && areaKey(other).equals(areaKey(seat)));
            ZoneId zone = ZoneId.of(data.calendars().at(seat).zone().zone());
            return new Place(seat, zone, needsNumber ? Integer.toString(seat.number()) : "");
        });
    }

    private List<String> areaKey(Seat seat) {
        return areaKeys.computeIfAbsent(
                Scope.of(seat),
                _ -> List.of(TypedText.comparisonKey(seat.branch()), TypedText.comparisonKey(seat.area())));
    }

    /** @param asExcel true for an Excel workbook, false for CSV */
    byte[] writeFile(LibraryMachine machine, boolean asExcel) {
        var snapshot = new ReservationSnapshot(machine, data.seats(), data.lastReservationId());
        snapshot.search(_ -> true, days.inAnyZone(), found -> {
            ImportJob.checkCancelled();
            Place place = placeOf(new SeatId(found.seat()));
            if (days.contains(LocalDate.ofInstant(found.slot().start(), place.zone()))) {
                snapshot.read(found).ifPresent(reservation -> add(reservation, place));
            }
        });
        lines.sort(Comparator.comparing(Line::row, ROW_ORDER));
        byte[] file = SheetWriter.write(
                Stream.concat(Stream.of(HEADER), lines.stream().map(this::checkedCells))::iterator, asExcel);
        if (file.length > Upload.FILE_BYTES_MAX) {
            throw tooLargeError("it has more than " + (Upload.FILE_BYTES_MAX >> 20) + " MiB");
        }
        LOG.info("event=reservations-exported rows={} bytes={}", lines.size(), file.length);
        return file;
    }

    private void add(Reservation reservation, Place place) {
        var row = ReservationRow.of(
                0,
                rowConverter.toRow(reservation),
                rowConverter.studentId(reservation.user()),
                place.seat(),
                place.zone(),
                true,
                true);
        var line = new Line(row, row.isAnonymous() ? "" : reservation.details().roomAnswer());
        lines.add(line);
        if (lines.size() > FileLimit.ROWS.max()) {
            throw tooLargeError(FileLimit.ROWS.errorMessage());
        }
    }

    private List<String> checkedCells(Line line) {
        List<String> cells = cells(line);
        size.add(cells).ifPresent(why -> {
            throw tooLargeError(why);
        });
        return cells;
    }

    private static FailureException tooLargeError(String why) {
        return new FailureException(Failure.Invalid.of(
                Failure.InvalidReason.BAD_VALUE,
                "period",
                "the file could not be imported again, because " + why + ": export a shorter period"));
    }

    private List<String> cells(Line line) {
        ReservationRow entry = line.row();
        Row row = entry.toCommandRow();
        Seat seat = entry.seat();
        Extras extras = row.extras();
        Function<Instant, String> format = time -> formatTime(time.atZone(entry.zone()));
        return List.of(
                entry.id(),
                entry.person(),
                data.places().branchName(seat.branch()),
                data.places().areaName(Scope.of(seat)),
                seat.label(),
                seatDescriptions.get(seat.id()).number(),
                format.apply(row.slot().start()),
                format.apply(row.slot().end()),
                ReservationColumns.cellText(row.status()),
                format.apply(row.created()),
                row.checkedIn().map(format).orElse(""),
                extras.proof().map(Proof::apiName).orElse(""),
                extras.released().map(format).orElse(""),
                extras.continued() ? "yes" : "",
                extras.people() > 1 ? Integer.toString(extras.people()) : "",
                line.roomAnswer());
    }

    /**
     * Formats a time with its UTC offset. The offset disambiguates the hour that repeats when daylight saving time
     * ends. It also keeps spreadsheet programs from rounding the time.
     */
    private static String formatTime(ZonedDateTime time) {
        return time.toLocalDate() + " " + time.toLocalTime() + OFFSET_FORMAT.format(time);
    }
}
