package dlsms.feature.imports;

import dlsms.core.seat.DayTotals;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.Retention;
import dlsms.core.seat.state.SeatSchedule;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.Figure;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.feature.imports.ReservationTable.Entry;
import dlsms.integration.sheet.SheetFile;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.PastReservations;
import dlsms.service.Result;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Imports past reservations: compares them with the history, and then adds them in batches. Thread-safe. */
public final class ReservationImports {

    private final Gateway gateway;
    private final ImportQueue queue;

    public ReservationImports(Gateway gateway, ImportQueue queue) {
        this.queue = queue;
        this.gateway = gateway;
    }

    /**
     * Imports the file, unless it contains any error.
     *
     * @param validateOnly whether to validate only, without adding anything
     */
    public CompletableFuture<Result<ImportReport>> take(Call call, Upload upload, boolean validateOnly) {
        return queue.submit(call, "RESERVATIONS", upload, validateOnly, job -> switch (job.readFile(
                ReservationColumns.READER::read)) {
            case SheetFile.Unreadable unreadable -> ImportReport.unreadable(unreadable.why());
            case SheetFile.Table table ->
                ReservationTable.lacking(table)
                        .map(ImportReport::unreadable)
                        .orElseGet(() -> take(job, table.without(ReservationTable::isNote), validateOnly));
        });
    }

    private ImportReport take(ImportJob job, SheetFile.Table table, boolean validateOnly) {
        ExistingData known = job.read(ExistingData::of);
        Preview preview = preview(job, table, known, gateway.now());
        if (validateOnly || !preview.report().isValid()) {
            return preview.report();
        }
        write(job, preview.rows(), known.last());
        return preview.report().done(List.of());
    }

    /**
     * The parts of the state that an import needs.
     *
     * @param last the newest reservation's number
     */
    private record ExistingData(List<User> users, Timetable seats, Calendars calendars, Retention retention, int last) {

        static ExistingData of(SeatState state) {
            return new ExistingData(
                    List.copyOf(state.users()),
                    state.timetable(),
                    state.calendars(),
                    state.retention(),
                    state.lastIds().reservation());
        }

        /** Returns whether retention would already have deleted the reservation. */
        boolean isTooOld(Entry entry, Instant now) {
            return !retention.isForEver()
                    && !now.isBefore(retention.dropsAt(entry.wanted().numbered(0)));
        }
    }

    private record Preview(NewReservations rows, ImportReport report) {}

    private Preview preview(ImportJob job, SheetFile.Table table, ExistingData known, Instant now) {
        var cells = new TableRows(known.calendars());
        List<SeatSchedule> seats = known.seats().seats();
        var names = new KnownNames(
                known.users(), seats.stream().map(SeatSchedule::seat).toList(), cells);
        var reader = new ReservationTable(table, names, known.calendars(), now, cells);
        List<Entry> read = new ArrayList<>();
        for (int at = 0; at < table.lines().size(); at++) {
            job.at(ImportProgress.Step.CHECKING, at, table.lines().size());
            reader.read(table.lines().get(at)).ifPresent(read::add);
        }
        List<Entry> kept =
                read.stream().filter(entry -> !known.isTooOld(entry, now)).toList();
        List<Entry> uncounted = withoutCounted(kept, known);
        var rows = new NewReservations(uncounted, cells);
        rows.earliest().ifPresent(start -> {
            seats.forEach(seat -> seat.after(start, Integer.MAX_VALUE).forEach(rows::compare));
            PastReservations.since(gateway.machine(), start, known.last(), Integer.MAX_VALUE, rows::compare);
        });
        String tooOld = kept.size() == read.size()
                ? ""
                : ", without " + (read.size() - kept.size()) + " rows that are older than the "
                        + known.retention().days() + " days for which history is kept";
        String counted = uncounted.size() == kept.size()
                ? ""
                : ", without " + (kept.size() - uncounted.size()) + " rows of days that are in the totals already";
        return new Preview(rows, report(table, tooOld + counted, rows, cells));
    }

    private record AreaDay(Scope area, LocalDate day) {}

    /**
     * Drops rows for days that already have totals. Totals are anonymous, so such rows cannot be deduplicated, and
     * importing a file twice would double-count them.
     */
    private List<Entry> withoutCounted(List<Entry> entries, ExistingData known) {

        Map<AreaDay, Boolean> hasTotals = new HashMap<>();
        return entries.stream()
                .filter(entry -> {
                    Slot slot = entry.wanted().slot();
                    Seat seat = known.seats()
                            .seat(entry.wanted().seat())
                            .orElseThrow()
                            .seat();
                    var when = new AreaDay(
                            Scope.of(seat), known.calendars().at(seat).day(slot.start()));
                    return !hasTotals.computeIfAbsent(when, this::hasTotals);
                })
                .toList();
    }

    private boolean hasTotals(AreaDay when) {
        List<DayTotals> all = new ArrayList<>();
        gateway.machine().history().totals(when.area().branch(), when.day(), when.day(), all::add);
        // Require a reservation count: an overnight stay from the previous day contributes minutes but no count.
        return all.stream()
                .anyMatch(each ->
                        each.area().equals(when.area()) && each.figures().containsKey(Figure.RESERVATIONS));
    }

    private static ImportReport report(SheetFile.Table table, String remark, NewReservations rows, TableRows cells) {
        return ImportReport.checked(
                table.format() + remark,
                table.ignored(),
                rows.missing()
                        .sorted(Comparator.comparing(Entry::row))
                        .limit(ImportReport.SHOWN_MAX)
                        .map(each -> new ImportReport.Change(
                                each.row(), ImportReport.Kind.ADDED, each.title(), each.details()))
                        .toList(),
                new ImportReport.Counts((int) rows.missing().count(), 0, rows.unchanged(), 0, cells.problemCount()),
                cells.problems());
    }

    /**
     * Proposes the batches one after the other. Before each batch, the rows are compared with the reservations added in
     * the meantime, so nothing is added twice even if another node imports the same file concurrently.
     *
     * @param compared the number of the newest reservation with which the rows have been compared
     */
    private void write(ImportJob job, NewReservations rows, int compared) {
        int total = (int) rows.missing().count();
        int last = compared;
        for (int done = 0; done < total; done += ImportJob.BATCH_ROWS) {
            job.at(ImportProgress.Step.WRITING, done, total);
            last = compareWithNewer(job, rows, last);
            var batch = new ImportReservations(rows.take(ImportJob.BATCH_ROWS), last);
            if (batch.rows().isEmpty()) {
                return;
            }
            job.write(batch, UUID.randomUUID().toString());
        }
    }

    /**
     * The reservations whose numbers are above a given number.
     *
     * @param past the ids of those that are no longer in memory
     */
    private record Newer(List<Reservation> live, List<ReservationId> past, int last) {

        static Newer of(SeatState state, int number) {
            int last = state.lastIds().reservation();
            List<ReservationId> ids = IntStream.rangeClosed(number + 1, last)
                    .mapToObj(ReservationId::new)
                    .toList();
            return new Newer(
                    ids.stream().flatMap(id -> state.reservation(id).stream()).toList(),
                    ids.stream().filter(id -> state.reservation(id).isEmpty()).toList(),
                    last);
        }
    }

    /** Compares the rows with the reservations above a number, and returns the newest number. */
    private int compareWithNewer(ImportJob job, NewReservations rows, int number) {
        Newer newer = job.read(state -> Newer.of(state, number));
        newer.live().forEach(rows::compare);
        newer.past().forEach(id -> gateway.machine().past(id).ifPresent(rows::compare));
        if (rows.hasCollisions()) {
            throw new ImportJob.Stopped(new Failure.Rejected(Refusal.SEAT_TAKEN.rejected()));
        }
        return newer.last();
    }
}
