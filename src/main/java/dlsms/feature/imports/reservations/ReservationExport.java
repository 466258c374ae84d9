package dlsms.feature.imports.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.command.ImportReservations.Extras;
import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.TypedText;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.PeopleColumns;
import dlsms.feature.imports.table.SeatTable;
import dlsms.feature.imports.table.Upload;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.ImportableSize;
import dlsms.integration.sheet.SheetWriter;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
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

/** Writes the reservations of a period as a table that can be imported again. Not thread-safe. */
public final class ReservationExport {

    private static final Logger LOG = LoggerFactory.getLogger(ReservationExport.class);

    private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("x", Locale.ROOT);

    private static final List<String> HEADER = Stream.of(
                    ReservationColumns.SOURCE_ID,
                    PeopleColumns.STUDENT_ID,
                    SeatTable.BRANCH,
                    SeatTable.AREA,
                    SeatTable.LABEL,
                    SeatTable.NUMBER,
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
    private static final Comparator<ReservationRow> ORDER = Comparator.comparingLong(ReservationRow::start)
            .thenComparing(ReservationRow::id)
            .thenComparingInt(row -> row.seat().number());

    private final ReservationData data;
    private final Days days;
    private final ExportedRows exported;
    private final Map<SeatId, Place> places = new HashMap<>();
    private final List<Line> lines = new ArrayList<>();
    private final ImportableSize size = new ImportableSize();

    private record Line(ReservationRow row, String roomAnswer) {}

    /** The local days on which the exported reservations start, both included. */
    public record Days(LocalDate first, LocalDate last) {

        /** Parses two ISO dates. An empty one sets no limit. */
        public static Result<Days> of(String first, String last) {
            return day("first_day", first, LocalDate.EPOCH)
                    .flatMap(from -> day("last_day", last, LocalDate.MAX)
                            .flatMap(until -> Inputs.check(Inputs.require(
                                            !from.isAfter(until), "first_day", "first_day is after last_day"))
                                    .map(valid -> new Days(from, until))));
        }

        private static Result<LocalDate> day(String field, String text, LocalDate fallback) {
            return text.isEmpty() ? Result.ok(fallback) : Inputs.date(field, text);
        }
    }

    /** @param number empty if the label identifies the seat, because another cluster may use other numbers */
    private record Place(Seat seat, ZoneId zone, String number) {}

    ReservationExport(ReservationData data, Days days) {
        this.data = data;
        this.days = days;
        this.exported = new ExportedRows(data.users());
        data.seats().seats().stream()
                .map(SeatSchedule::seat)
                .collect(Collectors.groupingBy(seat -> Stream.of(seat.branch(), seat.area(), seat.label())
                        .map(TypedText::key)
                        .toList()))
                .values()
                .forEach(this::addPlaces);
    }

    private void addPlaces(List<Seat> withSameLabel) {
        for (Seat seat : withSameLabel) {
            boolean needsNumber = seat.label().isEmpty() || withSameLabel.size() > 1;
            ZoneId zone = ZoneId.of(data.calendars().at(seat).zone().zone());
            places.put(seat.id(), new Place(seat, zone, needsNumber ? Integer.toString(seat.number()) : ""));
        }
    }

    /** @param excel true for an Excel workbook, false for CSV */
    byte[] file(LibraryMachine machine, boolean excel) {
        LocalDate first = Collections.max(List.of(days.first(), LocalDate.EPOCH));
        data.scan(machine, first.atStartOfDay(ZoneOffset.MAX).toInstant(), this::add);
        lines.sort(Comparator.comparing(Line::row, ORDER));
        byte[] file = SheetWriter.write(
                Stream.concat(Stream.of(HEADER), lines.stream().map(this::cells))::iterator, excel);
        if (file.length > Upload.FILE_BYTES_MAX) {
            throw tooLarge("it has more than " + (Upload.FILE_BYTES_MAX >> 20) + " MiB");
        }
        LOG.info("event=reservations-exported rows={} bytes={}", lines.size(), file.length);
        return file;
    }

    private void add(Reservation reservation) {
        Place place = places.get(reservation.seat());
        LocalDate day = LocalDate.ofInstant(reservation.slot().start(), place.zone());
        if (!day.isBefore(days.first()) && !day.isAfter(days.last())) {
            var row = ReservationRow.of(
                    0,
                    exported.of(reservation),
                    exported.studentId(reservation.user()),
                    place.seat(),
                    place.zone(),
                    true,
                    true);
            var line =
                    new Line(row, row.isNameless() ? "" : reservation.details().roomAnswer());
            size.add(cells(line)).ifPresent(why -> {
                throw tooLarge(why);
            });
            lines.add(line);
        }
    }

    private static ImportJob.Stopped tooLarge(String why) {
        return new ImportJob.Stopped(Failure.Invalid.of(
                Failure.InvalidReason.BAD_VALUE,
                "period",
                "the file could not be imported again, because " + why + ": export a shorter period"));
    }

    private List<String> cells(Line line) {
        ReservationRow entry = line.row();
        Row row = entry.toCommandRow();
        Seat seat = entry.seat();
        Extras extras = row.extras();
        Function<Instant, String> text = time -> text(time.atZone(entry.zone()));
        return List.of(
                entry.id(),
                entry.person(),
                seat.branch(),
                seat.area(),
                seat.label(),
                places.get(seat.id()).number(),
                text.apply(row.slot().start()),
                text.apply(row.slot().end()),
                ReservationColumns.cellText(row.status()),
                text.apply(row.created()),
                row.checkedIn().map(text).orElse(""),
                extras.proof().map(Proof::field).orElse(""),
                extras.released().map(text).orElse(""),
                extras.continued() ? "yes" : "",
                extras.people() > 1 ? Integer.toString(extras.people()) : "",
                line.roomAnswer());
    }

    /**
     * Formats a time with its UTC offset, which identifies the hour that repeats in autumn, and keeps spreadsheets from
     * rounding the time.
     */
    private static String text(ZonedDateTime time) {
        return time.toLocalDate() + " " + time.toLocalTime() + OFFSET.format(time);
    }
}
