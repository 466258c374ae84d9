package dlsms.feature.imports;

import dlsms.core.seat.DayTotals;
import dlsms.core.seat.Outcome;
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
import java.util.stream.Stream;

/** Imports tables of past reservations: compares them with the history, and then adds them in pieces. Any thread. */
public final class ReservationImports {

    private final Gateway gateway;

    public ReservationImports(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Adds what the file has, unless anything in it is wrong. @param onlyLook nothing is added */
    public CompletableFuture<Result<ImportReport>> take(Call call, byte[] file, String encoding, boolean onlyLook) {
        return Imports.encoding(encoding)
                .then(known -> gateway.aside(() -> ReservationColumns.READER.read(file, known))
                        .thenCompose(read -> switch (read) {
                            case SheetFile.Unreadable(String why, List<String> titles) -> unreadable(why);
                            case SheetFile.Table table ->
                                ReservationTable.lacking(table)
                                        .map(ReservationImports::unreadable)
                                        .orElseGet(() -> take(call, table, onlyLook));
                        }));
    }

    private static CompletableFuture<Result<ImportReport>> unreadable(String why) {
        return CompletableFuture.completedFuture(Result.ok(ImportReport.unreadable(why)));
    }

    private CompletableFuture<Result<ImportReport>> take(Call call, SheetFile.Table table, boolean onlyLook) {
        Instant now = gateway.now();
        return gateway.read(call, Known::of)
                .thenCompose(result -> result.then(known -> gateway.aside(
                                () -> look(table.without(ReservationTable::isNote), known, now))
                        .thenCompose(looked -> onlyLook
                                        || looked.report().counts().problems() > 0
                                ? CompletableFuture.completedFuture(new Result.Ok<>(looked.report(), result.basis()))
                                : write(call, looked.rows(), known.last())
                                        .thenApply(done ->
                                                done.map(last -> looked.report().done(List.of()))))));
    }

    /** The input of an import from the state. @param last the newest reservation's number */
    private record Known(List<User> users, Timetable seats, Calendars calendars, Retention retention, int last) {

        static Known of(SeatState state) {
            return new Known(
                    List.copyOf(state.users()),
                    state.timetable(),
                    state.calendars(),
                    state.retention(),
                    state.lastIds().reservation());
        }

        /** Whether the reservation would have been deleted by now. */
        boolean isTooOld(Entry entry, Instant now) {
            return !retention.isForEver()
                    && !now.isBefore(retention.dropsAt(entry.wanted().numbered(0)));
        }
    }

    private record Looked(NewReservations rows, ImportReport report) {}

    private Looked look(SheetFile.Table table, Known known, Instant now) {
        var cells = new TableRows(known.calendars());
        List<SeatSchedule> seats = known.seats().seats();
        var names = new KnownNames(
                known.users(), seats.stream().map(SeatSchedule::seat).toList(), cells);
        var reader = new ReservationTable(table, names, known.calendars(), now, cells);
        List<Entry> read = table.lines().stream()
                .flatMap(line -> reader.read(line).stream())
                .toList();
        List<Entry> kept =
                read.stream().filter(entry -> !known.isTooOld(entry, now)).toList();
        List<Entry> uncounted = withoutCounted(kept, known);
        var rows = new NewReservations(uncounted);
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
        return new Looked(rows, report(table, tooOld + counted, rows, cells));
    }

    private record AreaDay(Scope area, LocalDate day) {}

    /** Totals name nobody, so a row can't be compared with them. A file that comes twice must not count twice. */
    private List<Entry> withoutCounted(List<Entry> entries, Known known) {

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
        // A stay that began the night before adds minutes to a day, but no reservation.
        return all.stream()
                .anyMatch(each ->
                        each.area().equals(when.area()) && each.figures().containsKey(Figure.RESERVATIONS));
    }

    private static ImportReport report(SheetFile.Table table, String remark, NewReservations rows, TableRows cells) {
        List<ImportReport.Problem> problems = Stream.concat(cells.problems().stream(), rows.problems())
                .sorted(Comparator.comparing(ImportReport.Problem::row))
                .toList();
        return new ImportReport(
                table.format() + remark,
                table.ignored(),
                rows.missing()
                        .sorted(Comparator.comparing(Entry::row))
                        .limit(ImportReport.SHOWN_MAX)
                        .map(each -> new ImportReport.Change(
                                each.row(), ImportReport.Kind.ADDED, each.title(), each.details()))
                        .toList(),
                new ImportReport.Counts((int) rows.missing().count(), 0, rows.unchanged(), 0, problems.size()),
                problems.stream().limit(ImportReport.SHOWN_MAX).toList(),
                false,
                List.of(),
                ImportReport.Columns.NONE);
    }

    /**
     * Proposes one piece after the other. Before each, the rows are compared with what was added meanwhile. So
     * nothing is added twice, also if the same file is imported at another node at the same time.
     *
     * @param compared the newest reservation with which the rows were compared
     */
    private CompletableFuture<Result<Integer>> write(Call call, NewReservations rows, int compared) {
        return gateway.read(call, state -> Newer.of(state, compared))
                .thenCompose(result -> result.then(newer -> gateway.aside(() -> piece(rows, newer))
                        .thenCompose(next -> next.then(piece -> piece.rows().isEmpty()
                                ? CompletableFuture.completedFuture(new Result.Ok<>(newer.last(), result.basis()))
                                : propose(call, piece)
                                        .thenCompose(done -> done.then(any -> write(call, rows, newer.last())))))));
    }

    private CompletableFuture<Result<Outcome.Imported>> propose(Call call, ImportReservations piece) {
        return gateway.propose(call.as(UUID.randomUUID().toString()), piece, Outcome.Imported.class, done -> done);
    }

    /** The reservations after a number. @param past the numbers of those that have left the state */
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

    private Result<ImportReservations> piece(NewReservations rows, Newer newer) {
        newer.live().forEach(rows::compare);
        newer.past().forEach(id -> gateway.machine().past(id).ifPresent(rows::compare));
        return rows.problems().findAny().isPresent()
                ? Result.failed(new Failure.Rejected(Refusal.SEAT_TAKEN.rejected()))
                : Result.ok(new ImportReservations(rows.take(Imports.PIECE), newer.last()));
    }
}
