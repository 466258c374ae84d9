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
import dlsms.feature.imports.table.ImportOptions;
import dlsms.feature.imports.table.ImportPlan;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.ImportTable;
import dlsms.feature.imports.table.PlaceRowGroups;
import dlsms.feature.imports.table.RefusalSentences;
import dlsms.feature.imports.table.RemarkRows;
import dlsms.feature.imports.table.TableSource;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.WeekdayColumns;
import dlsms.integration.sheet.dates.OpeningHoursCells;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Imports and exports opening hours and closures. The hours are set place by place. Thread-safe. */
public final class HoursImports implements ImportTable {

    @Override
    public TableSource source() {
        return new TableSource(
                "OPENING_HOURS",
                HoursTable.READER,
                HoursGrid::isRemarkLine,
                (table, mapping) -> prepare(withMissingPmRemark(table)));
    }

    @Override
    public RemarkRows checkRemarks(ImportJob job, SheetFile.Table file, Predicate<SheetFile.Line> isRemark) {
        return HoursGrid.findBlankWeeks(job, file, isRemark);
    }

    @Override
    public Optional<String> adviceOnTitles() {
        return Optional.of(OpeningHoursCells.EXPECTED_FORM);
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

    @Override
    public ImportPlan plan(ImportJob job, SheetFile.Table table, ImportOptions options) {
        var cells = job.newCellReader(Calendars.NONE);
        List<PlaceHours> hours = HoursGrid.isGrid(table)
                ? HoursGrid.readPlaces(table, job.places(), cells)
                : HoursTable.readPlaces(table, job, cells);
        if (job.skippedRows().canSkipMore()) { // don't check a place's hours while some of its rows are invalid
            return ImportPlan.refused(new ChangeList().toReport(table, cells));
        }
        List<PlaceHours> places = cells.problemCount() > 0 ? hours : HoursZones.addTo(hours, table, job.now(), cells);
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
        return ImportPlan.of(report, commands, command -> 1);
    }

    private static DisplacedCounter previewAsOneCommand(ImportJob job, LibraryCommand command, CellReader cells) {
        var displacedCounter = new DisplacedCounter();
        Decision decision = job.dryRun(command);
        if (decision.outcome() instanceof Outcome.Rejected rejected) {
            cells.reportProblem(RefusalSentences.of(rejected));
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
            ImportJob job, PlacePlan plan, ImportOptions options, CellReader cells, DisplacedCounter displacedCounter) {
        PlaceHours place = plan.place();
        Optional<OpeningHours> storedHours =
                job.read(state -> state.places().find(place.scope()).flatMap(state.calendars()::get));
        LibraryCommand.SetOpeningHours command = plan.command(storedHours, options.cancelReservations());
        Decision decision = job.dryRun(command);
        Outcome outcome = decision.outcome();
        if (place.closesByEmptyCells(storedHours)) {
            cells.reportProblem(
                    place.row(), "opens", "this place would be closed all week: if you mean that, write 'closed'");
        } else if (outcome instanceof Outcome.Rejected rejected) {
            boolean isUnknown =
                    job.read(state -> state.places().find(place.scope()).isEmpty());
            cells.reportProblem(
                    place.row(),
                    "",
                    RefusalSentences.of(rejected)
                            + (isUnknown ? ": '" + job.places().title(place.scope()) + "'" : ""));
        } else if (outcome instanceof Outcome.Changed changed && !storedHours.equals(Optional.of(changed.record()))) {
            displacedCounter.add(job, decision);
            return Optional.of(new PlaceChange(
                    plan, storedHours.isEmpty() ? ImportReport.Kind.ADDED : ImportReport.Kind.CHANGED, command));
        }
        return Optional.empty();
    }

    /** Copies all opening hours from the state. The supplier turns them into rows, on another thread. */
    public static Supplier<Iterable<List<String>>> export(LibraryState state, Instant now) {
        List<OpeningHours> hours = List.copyOf(state.calendars().all());
        Map<Scope, DayOfWeek> firstWeekdays = hours.stream()
                .map(OpeningHours::scope)
                .collect(Collectors.toMap(
                        place -> place, place -> state.rules().at(place, now).firstWeekday()));
        PlaceDirectory places = state.places().directory();
        return () -> HoursTable.toExportRows(hours, firstWeekdays::get, places);
    }
}
