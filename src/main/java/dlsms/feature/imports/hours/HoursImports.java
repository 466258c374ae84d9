package dlsms.feature.imports.hours;

import dlsms.core.model.OpeningHours;
import dlsms.core.model.Outcome;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.rules.context.Decision;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.ChangeList;
import dlsms.feature.imports.table.DisplacedCounter;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportProgress;
import dlsms.feature.imports.table.ImportQueue;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.PlaceRowGroups;
import dlsms.feature.imports.table.TableSource;
import dlsms.feature.imports.table.Upload;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetWriter;
import dlsms.integration.sheet.WeekdayColumns;
import dlsms.integration.sheet.dates.OpeningHoursCells;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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
     * @param validateOnly whether to validate only, without changing anything
     * @param cancelReservations whether to cancel the reservations in closed times that can't move; otherwise such
     *     reservations block the import
     */
    public record Options(boolean validateOnly, boolean cancelReservations) {}

    /** Imports the file. Any error prevents the whole import, unless the rows with errors can be skipped. */
    public CompletableFuture<Result<ImportReport>> importFile(Call call, Upload upload, Options options) {
        var source = new TableSource(
                "OPENING_HOURS",
                HoursTable.READER,
                HoursGrid::isRemarkLine,
                (table, mapping) -> prepare(withMissingPmRemark(table)));
        return queue.submit(
                call,
                source.kind(),
                upload,
                List.of(options),
                options.validateOnly(),
                job -> source.runImport(job, HoursGrid::findBlankWeeks, table -> importFile(job, table, options))
                        .withAdviceOnTitles(OpeningHoursCells.EXPECTED_FORM));
    }

    private static SheetFile.Table prepare(SheetFile.Table table) {
        return HoursGrid.isGrid(table) ? HoursGrid.prepare(table) : table;
    }

    /**
     * Adds a remark that lists the rows whose closing time may be missing a "pm", as in "8:00 to 2:00". These rows are
     * not errors, because some libraries really are open until 2 a.m.
     */
    private static SheetFile.Table withMissingPmRemark(SheetFile.Table table) {
        List<Integer> rows = table.lines().stream()
                .filter(line -> OpeningHoursCells.mayEndInAfternoon(
                                line.cell(HoursColumns.OPENS), line.cell(HoursColumns.CLOSES))
                        || WeekdayColumns.ALL.stream()
                                .map(day -> OpeningHoursCells.split(line.cell(day)))
                                .anyMatch(times ->
                                        OpeningHoursCells.mayEndInAfternoon(times.getFirst(), times.getLast())))
                .map(SheetFile.Line::row)
                .toList();
        return rows.isEmpty()
                ? table
                : table.withRemark("open from the morning until after midnight in " + SheetFile.formatRows(rows)
                        + " (for the afternoon, write times such as 17:00)");
    }

    /** Sets the hours place by place. After a failure, importing the same file again applies the rest. */
    private ImportReport importFile(ImportJob job, SheetFile.Table table, Options options) {
        var cells = job.newCellReader(Calendars.NONE);
        List<PlaceHours> hours = HoursGrid.isGrid(table)
                ? HoursGrid.readPlaces(table, job.places(), cells)
                : HoursTable.readPlaces(table, job, cells);
        if (job.skippedRows().canSkipMore()) { // don't check a place's hours while some of its rows are invalid
            return new ChangeList().toReport(table, cells);
        }
        List<PlaceHours> places =
                cells.problemCount() > 0 ? hours : HoursZones.addTo(hours, table, gateway.now(), cells);
        HoursTable.reportPlaceInUnknownColumn(table, job, cells);
        HoursZones.checkAreSet(places, job, cells);
        int problemsBefore = cells.problemCount();
        var displacedByPlaces = new DisplacedCounter();
        List<PlaceChange> changes = PlacePlan.of(job, places).stream()
                .flatMap(plan -> preview(job, plan, options, cells, displacedByPlaces).stream())
                .toList();
        groupRefusedPlaces(job, table, cells);
        List<LibraryCommand.SetOpeningHours> commands =
                changes.stream().map(PlaceChange::command).toList();
        DisplacedCounter displacedCounter = displacedByPlaces;
        if (displacedCounter.hasMoves() && commands.size() > 1 && cells.problemCount() == 0) {
            commands = List.of(commands.getFirst().withFurther(commands.subList(1, commands.size())));
            displacedCounter = previewAsOneCommand(job, commands.getFirst(), cells);
        }
        int addedCount = (int) changes.stream()
                .filter(each -> each.kind() == ImportReport.Kind.ADDED)
                .count();
        int unchangedCount = places.size() - changes.size() - (cells.problemCount() - problemsBefore);
        ImportReport report = ImportReport.ofPreview(
                        table.format(),
                        table.ignoredTitles(),
                        changes.stream()
                                .limit(ImportReport.LISTED_MAX)
                                .map(change -> change.toReportChange(job.places()))
                                .toList(),
                        new ImportReport.Counts(
                                addedCount, changes.size() - addedCount, unchangedCount, 0, cells.problemCount()),
                        cells.problems())
                .with(displacedCounter.counts());
        if (options.validateOnly() || !report.isValid()) {
            return report;
        }
        for (int index = 0; index < commands.size(); index++) {
            job.reportProgress(ImportProgress.Step.WRITING, index, commands.size());
            LibraryCommand command = commands.get(index);
            job.write(command, command.toString());
        }
        return report.asImported(List.of());
    }

    private static DisplacedCounter previewAsOneCommand(ImportJob job, LibraryCommand command, CellReader cells) {
        var displacedCounter = new DisplacedCounter();
        Decision decision = job.dryRun(command);
        if (decision.outcome() instanceof Outcome.Rejected rejected) {
            cells.reportProblem(rejected.text());
        } else {
            displacedCounter.add(job, decision);
        }
        return displacedCounter;
    }

    /** Groups the rows of each place whose hours or time zone were refused, so that they are skipped together. */
    private static void groupRefusedPlaces(ImportJob job, SheetFile.Table table, CellReader cells) {
        Set<Scope> refusedPlaces = table.lines().stream()
                .filter(line -> job.skippedRows().hasProblem(line.row()))
                .map(PlaceRowGroups::placeOf)
                .collect(Collectors.toSet());
        for (SheetFile.Line line : table.lines()) {
            Scope place = PlaceRowGroups.placeOf(line);
            if (refusedPlaces.contains(place) && !cells.isSkipped(line)) {
                cells.addToGroup(line, place.toString());
            }
        }
    }

    private record PlaceChange(PlacePlan plan, ImportReport.Kind kind, LibraryCommand.SetOpeningHours command) {

        ImportReport.Change toReportChange(PlaceDirectory places) {
            Scope scope = plan.place().scope();
            String title = scope.branch().isEmpty() ? "all seats" : places.title(scope);
            return new ImportReport.Change(plan.place().row(), kind, title, plan.describe());
        }
    }

    /** Returns the change of a place's hours, or empty if they stay the same or a problem was reported. */
    private static Optional<PlaceChange> preview(
            ImportJob job, PlacePlan plan, Options options, CellReader cells, DisplacedCounter displacedCounter) {
        PlaceHours place = plan.place();
        Optional<OpeningHours> storedHours =
                job.read(state -> state.places().find(place.scope()).flatMap(state.calendars()::get));
        LibraryCommand.SetOpeningHours command = plan.command(storedHours, options.cancelReservations());
        Decision decision = job.dryRun(command);
        Outcome outcome = decision.outcome();
        if (place.closesByEmptyCells(storedHours)) {
            cells.reportProblem(
                    place.row(), "opens", "it would be closed on all days of the week: write closed, if that is meant");
        } else if (outcome instanceof Outcome.Rejected rejected) {
            boolean isUnknown =
                    job.read(state -> state.places().find(place.scope()).isEmpty());
            cells.reportProblem(
                    place.row(),
                    "",
                    rejected.text() + (isUnknown ? ": '" + place.scope().branch() + "'" : ""));
        } else if (outcome instanceof Outcome.Changed changed && !storedHours.equals(Optional.of(changed.record()))) {
            displacedCounter.add(job, decision);
            return Optional.of(new PlaceChange(
                    plan, storedHours.isEmpty() ? ImportReport.Kind.ADDED : ImportReport.Kind.CHANGED, command));
        }
        return Optional.empty();
    }

    /**
     * Exports all opening hours as a spreadsheet.
     *
     * @param asExcel true for an Excel workbook, false for CSV
     */
    public CompletableFuture<Result<byte[]>> export(Call call, boolean asExcel) {
        return gateway.read(call, state -> Export.of(state, gateway.now()))
                .thenCompose(result -> result.then(export -> gateway.runAsync(
                        () -> new Result.Ok<>(SheetWriter.write(export.rows(), asExcel), result.basis()))));
    }

    private record Export(List<OpeningHours> hours, Map<Scope, DayOfWeek> firstWeekdays, PlaceDirectory places) {

        static Export of(LibraryState state, Instant now) {
            List<OpeningHours> hours = List.copyOf(state.calendars().all());
            return new Export(
                    hours,
                    hours.stream()
                            .map(OpeningHours::scope)
                            .collect(Collectors.toMap(
                                    place -> place,
                                    place -> state.rules().at(place, now).firstWeekday())),
                    state.places().directory());
        }

        List<List<String>> rows() {
            return HoursTable.toExportRows(hours, firstWeekdays::get, places);
        }
    }
}
