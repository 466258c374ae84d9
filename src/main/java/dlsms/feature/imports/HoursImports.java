package dlsms.feature.imports;

import dlsms.core.rules.SeatRules;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.SeatState;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.integration.sheet.SheetWriter;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Imports and exports opening hours and closures. An import validates the whole spreadsheet, and then sets the hours
 * place by place. Thread-safe.
 */
public final class HoursImports {

    private final Gateway gateway;

    public HoursImports(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * The options of an import.
     *
     * @param onlyLook whether to validate only, without changing anything
     * @param cancelReservations whether to cancel reservations at times that would be closed; otherwise such
     *     reservations block the import
     * @param columns the caller's mapping from titles in this spreadsheet to column names
     */
    public record How(boolean onlyLook, boolean cancelReservations, Map<String, String> columns) {

        How(boolean onlyLook, boolean cancelReservations) {
            this(onlyLook, cancelReservations, Map.of());
        }
    }

    /** Imports the file, unless it contains any error. */
    public CompletableFuture<Result<ImportReport>> take(Call call, byte[] file, String encoding, How how) {
        SheetReader reader = HoursTable.READER.with(how.columns());
        return Inputs.check(unknown(how.columns().values(), reader.names()))
                .flatMap(valid -> Imports.encoding(encoding))
                .then(known -> gateway.runAsync(() -> reader.read(file, known))
                        .thenCompose(read -> take(call, read, how)
                                .thenApply(result ->
                                        result.map(report -> report.with(ImportReport.Columns.of(read, reader))))));
    }

    private static Optional<Failure> unknown(Collection<String> chosen, List<String> names) {
        return chosen.stream()
                .filter(name -> !name.isEmpty() && !names.contains(name))
                .findFirst()
                .map(name -> Failure.Invalid.of(
                        Failure.Flaw.BAD_VALUE,
                        "columns",
                        "there is no column '" + name + "'. Names are " + String.join(", ", names)));
    }

    private CompletableFuture<Result<ImportReport>> take(Call call, SheetFile read, How how) {
        return switch (read) {
            case SheetFile.Unreadable(String why, List<String> titles) ->
                CompletableFuture.completedFuture(Result.ok(ImportReport.unreadable(why)));
            case SheetFile.Table table -> take(call, table, how);
        };
    }

    private CompletableFuture<Result<ImportReport>> take(Call call, SheetFile.Table table, How how) {
        var cells = new TableRows(Calendars.NONE);
        List<PlaceHours> places = HoursTable.places(table, cells);
        var parsed = new ParsedTable(table, places, cells.problems());
        return gateway.read(call, state -> preview(call, state, parsed, how))
                .thenCompose(result -> result.then(previewed -> {
                    ImportReport report = previewed.report(table);
                    return how.onlyLook() || report.counts().problems() > 0
                            ? CompletableFuture.completedFuture(new Result.Ok<>(report, result.basis()))
                            : set(call, previewed.commands())
                                    .thenApply(done -> done.map(all -> report.done(List.of())));
                }));
    }

    private record ParsedTable(SheetFile.Table table, List<PlaceHours> places, List<ImportReport.Problem> problems) {}

    /**
     * The preview of an import.
     *
     * @param commands the commands for the places whose hours would change
     */
    private record Preview(
            List<SeatCommand.SetOpeningHours> commands,
            List<ImportReport.Change> changes,
            int unchanged,
            List<ImportReport.Problem> problems) {

        ImportReport report(SheetFile.Table table) {
            int added = (int) changes.stream()
                    .filter(each -> each.kind() == ImportReport.Kind.ADDED)
                    .count();
            var counts = new ImportReport.Counts(added, changes.size() - added, unchanged, 0, problems.size());
            return new ImportReport(
                    table.format(),
                    table.ignored(),
                    changes,
                    counts,
                    problems.stream().limit(ImportReport.SHOWN_MAX).toList(),
                    false,
                    List.of(),
                    ImportReport.Columns.NONE);
        }
    }

    private Preview preview(Call call, SeatState state, ParsedTable table, How how) {
        var rules = new SeatRules(gateway.machine().policy());
        List<SeatCommand.SetOpeningHours> commands = new ArrayList<>();
        List<ImportReport.Change> changes = new ArrayList<>();
        List<ImportReport.Problem> problems = new ArrayList<>(table.problems());
        HoursTable.untitledPlace(table.table(), state).ifPresent(problems::add);
        int before = problems.size();
        for (PlaceHours place : table.places()) {
            Optional<OpeningHours> set = state.places().find(place.scope()).flatMap(state.calendars()::get);
            SeatCommand.SetOpeningHours command = place.command(set, how.cancelReservations());
            Outcome outcome =
                    rules.decide(state, call.actor(), gateway.now(), command).outcome();
            if (place.closesByEmptyCells(set)) {
                problems.add(new ImportReport.Problem(
                        place.row(),
                        "opens",
                        "it would be closed on all days of the week: write closed, if that is meant"));
            } else if (outcome instanceof Outcome.Rejected rejected) {
                boolean isUnknown = state.places().find(place.scope()).isEmpty();
                problems.add(new ImportReport.Problem(
                        place.row(),
                        "",
                        rejected.text() + (isUnknown ? ": '" + place.scope().branch() + "'" : "")));
            } else if (outcome instanceof Outcome.Changed changed && !set.equals(Optional.of(changed.record()))) {
                commands.add(command);
                changes.add(new ImportReport.Change(
                        place.row(),
                        set.isEmpty() ? ImportReport.Kind.ADDED : ImportReport.Kind.CHANGED,
                        title(place),
                        place.text()));
            }
        }
        int refused = problems.size() - before;
        return new Preview(commands, changes, table.places().size() - commands.size() - refused, problems);
    }

    private static String title(PlaceHours place) {
        String area = place.scope().area();
        return place.scope().branch().isEmpty()
                ? "all seats"
                : place.scope().branch() + (area.isEmpty() ? "" : ", " + area);
    }

    /** Proposes the commands one after the other. After a failure, importing the same file again applies the rest. */
    private CompletableFuture<Result<Integer>> set(Call call, List<SeatCommand.SetOpeningHours> commands) {
        if (commands.isEmpty()) {
            return CompletableFuture.completedFuture(Result.ok(0));
        }
        SeatCommand.SetOpeningHours next = commands.getFirst();
        String request = call.requestId().isEmpty()
                ? UUID.randomUUID().toString()
                : UUID.nameUUIDFromBytes((call.requestId() + next).getBytes(StandardCharsets.UTF_8))
                        .toString();
        return gateway.propose(call.as(request), next, Outcome.Changed.class, Outcome.Changed::record)
                .thenCompose(result -> result.then(set -> set(call, commands.subList(1, commands.size()))));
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
