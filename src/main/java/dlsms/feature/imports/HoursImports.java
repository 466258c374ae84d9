package dlsms.feature.imports;

import dlsms.core.rules.Decision;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Calendars;
import dlsms.integration.sheet.OpenCells;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetWriter;
import dlsms.integration.sheet.WeekdayColumns;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Imports and exports opening hours and closures. An import validates the whole spreadsheet, and then sets the hours
 * place by place. Thread-safe.
 */
public final class HoursImports {

    private final Gateway gateway;
    private final ImportQueue queue;

    public HoursImports(Gateway gateway, ImportQueue queue) {
        this.queue = queue;
        this.gateway = gateway;
    }

    /**
     * The options of an import.
     *
     * @param onlyLook whether to validate only, without changing anything
     * @param cancelReservations whether to cancel reservations at times that would be closed; otherwise such
     *     reservations block the import
     */
    public record How(boolean onlyLook, boolean cancelReservations) {}

    /** Imports the file, unless it contains an error that may not be skipped. */
    public CompletableFuture<Result<ImportReport>> take(Call call, Upload upload, How how) {
        var source =
                new TableSource("OPENING_HOURS", HoursTable.READER, HoursGrid::isNote, HoursImports::withNightRemark);
        return queue.submit(
                call,
                source.kind(),
                upload,
                List.of(how),
                how.onlyLook(),
                job -> source.take(job, table -> take(job, table, how)));
    }

    /** Names the rows that may lack a "pm". They are no errors, because libraries do open from 08:00 to 2:00. */
    private static SheetFile.Table withNightRemark(SheetFile.Table table) {
        List<Integer> rows = table.lines().stream()
                .filter(line -> OpenCells.mayEndInAfternoon(
                                line.cell(HoursColumns.OPENS), line.cell(HoursColumns.CLOSES))
                        || WeekdayColumns.ALL.stream().anyMatch(day -> OpenCells.mayEndInAfternoon(line.cell(day), "")))
                .map(SheetFile.Line::row)
                .toList();
        return rows.isEmpty()
                ? table
                : table.remarked("open from the morning until after midnight in " + SheetFile.listedRows(rows)
                        + " (for the afternoon, write times such as 17:00)");
    }

    /** Sets the hours place by place. After a failure, importing the same file again applies the rest. */
    private ImportReport take(ImportJob job, SheetFile.Table file, How how) {
        var cells = job.cells(Calendars.NONE);
        boolean isGrid = HoursGrid.isGrid(file);
        SheetFile.Table table = isGrid ? HoursGrid.prepared(file) : file;
        List<PlaceHours> hours = isGrid ? HoursGrid.places(table, cells) : HoursTable.places(table, job, cells);
        if (job.skipped().canSkipMore()) { // a place with some of its rows would be checked with the wrong hours
            return new ChangeList().report(table, cells);
        }
        List<PlaceHours> places =
                cells.problemCount() > 0 ? hours : HoursZones.addTo(hours, table, gateway.now(), cells);
        HoursTable.reportUntitledPlace(table, job, cells);
        int problemsBefore = cells.problemCount();
        var displaced = new DisplacedCounter();
        List<PlaceChange> changes = places.stream()
                .flatMap(place -> preview(job, place, how, cells, displaced).stream())
                .toList();
        tieRefusedPlaces(job, table, cells);
        int added = (int) changes.stream()
                .filter(each -> each.kind() == ImportReport.Kind.ADDED)
                .count();
        int unchanged = places.size() - changes.size() - (cells.problemCount() - problemsBefore);
        ImportReport report = ImportReport.checked(
                        table.format(),
                        table.ignored(),
                        changes.stream()
                                .limit(ImportReport.SHOWN_MAX)
                                .map(PlaceChange::shown)
                                .toList(),
                        new ImportReport.Counts(added, changes.size() - added, unchanged, 0, cells.problemCount()),
                        cells.problems())
                .with(displaced.counts());
        if (how.onlyLook() || !report.isValid()) {
            return report;
        }
        for (int at = 0; at < changes.size(); at++) {
            job.at(ImportProgress.Step.WRITING, at, changes.size());
            SeatCommand command = changes.get(at).command();
            job.write(command, command.toString());
        }
        return report.done(List.of());
    }

    /** Lets all rows of a place be skipped if its hours or its time zone are refused. */
    private static void tieRefusedPlaces(ImportJob job, SheetFile.Table table, TableRows cells) {
        Set<Scope> refused = table.lines().stream()
                .filter(line -> job.skipped().hasProblem(line.row()))
                .map(PlaceTies::placeOf)
                .collect(Collectors.toSet());
        for (SheetFile.Line line : table.lines()) {
            Scope place = PlaceTies.placeOf(line);
            if (refused.contains(place) && !cells.isSkipped(line)) {
                cells.tie(line, place.toString());
            }
        }
    }

    private record PlaceChange(PlaceHours place, ImportReport.Kind kind, SeatCommand command) {

        ImportReport.Change shown() {
            return new ImportReport.Change(place.row(), kind, title(place), place.text());
        }
    }

    /** Returns the change of a place's hours, or empty if they stay the same or a problem was reported. */
    private static Optional<PlaceChange> preview(
            ImportJob job, PlaceHours place, How how, TableRows cells, DisplacedCounter displaced) {
        Optional<OpeningHours> set =
                job.read(state -> state.places().find(place.scope()).flatMap(state.calendars()::get));
        SeatCommand command = place.command(set, how.cancelReservations());
        Decision decision = job.decide(command);
        Outcome outcome = decision.outcome();
        if (place.closesByEmptyCells(set)) {
            cells.problem(
                    place.row(), "opens", "it would be closed on all days of the week: write closed, if that is meant");
        } else if (outcome instanceof Outcome.Rejected rejected) {
            boolean isUnknown =
                    job.read(state -> state.places().find(place.scope()).isEmpty());
            cells.problem(
                    place.row(),
                    "",
                    rejected.text() + (isUnknown ? ": '" + place.scope().branch() + "'" : ""));
        } else if (outcome instanceof Outcome.Changed changed && !set.equals(Optional.of(changed.record()))) {
            displaced.add(job, decision);
            return Optional.of(new PlaceChange(
                    place, set.isEmpty() ? ImportReport.Kind.ADDED : ImportReport.Kind.CHANGED, command));
        }
        return Optional.empty();
    }

    private static String title(PlaceHours place) {
        String area = place.scope().area();
        return place.scope().branch().isEmpty()
                ? "all seats"
                : place.scope().branch() + (area.isEmpty() ? "" : ", " + area);
    }

    /**
     * Exports all opening hours as a spreadsheet.
     *
     * @param excel true for an Excel workbook, false for CSV
     */
    public CompletableFuture<Result<byte[]>> export(Call call, boolean excel) {
        return gateway.read(call, state -> List.copyOf(state.calendars().all()))
                .thenCompose(result -> result.then(all -> gateway.runAsync(
                        () -> new Result.Ok<>(SheetWriter.file(HoursTable.rows(all), excel), result.basis()))));
    }
}
