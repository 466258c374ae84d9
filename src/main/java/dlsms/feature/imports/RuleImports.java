package dlsms.feature.imports;

import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.command.SeatCommand.SetBookingRules;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.SeatState;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetWriter;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Problem;
import dlsms.service.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Imports and exports booking rules. An import validates the whole spreadsheet first. Thread-safe. */
record RuleImports(Gateway gateway, ImportQueue queue) {

    CompletableFuture<Result<ImportReport>> take(Call call, Upload upload, boolean validateOnly) {
        return queue.submit(
                call,
                RuleTable.SOURCE.kind(),
                upload,
                validateOnly,
                job -> RuleTable.SOURCE.take(job, table -> take(job, table, validateOnly)));
    }

    private ImportReport take(ImportJob job, SheetFile.Table table, boolean validateOnly) {
        var cells = job.cells(Calendars.NONE);
        var changes = new ChangeList();
        Map<RuleTable.Target, Map<String, String>> stored = new LinkedHashMap<>();
        job.read(RuleImports::all)
                .forEach(set -> stored.put(RuleTable.Target.of(set), RuleTable.fields(set.values(), set.terms())));
        Map<RuleTable.Target, RuleTable.RuleSet> sets = RuleTable.read(table, job, cells);
        Set<String> groups = job.read(state -> List.copyOf(state.users())).stream()
                .map(user -> user.standing().group())
                .collect(Collectors.toSet());
        List<SetBookingRules> commands = new ArrayList<>();
        sets.forEach((target, set) -> {
            SetBookingRules command = set.command();
            Map<String, String> wanted = RuleTable.fields(command.values(), command.terms());
            String group = target.scope().group();
            String title =
                    target.title() + (group.isEmpty() || groups.contains(group) ? "" : " (no account has this group)");
            Map<String, String> before = stored.getOrDefault(target, Map.of());
            if (changes.compare(set.row(), title, before, wanted)) {
                commands.add(command);
                refusal(job, command).ifPresent(why -> cells.problem(set.row(), "", target.title() + ": " + why));
            }
        });
        if (stored.size() + changes.count(ImportReport.Kind.ADDED) > PlaceRecord.NUMBERS_MAX) {
            cells.problem(Refusal.limitReached("bookingRulesMax", PlaceRecord.NUMBERS_MAX)
                    .text());
        }
        stored.keySet().removeAll(sets.keySet());
        if (job.skipped().canFindMissing()) {
            stored.forEach((target, fields) -> changes.missing(target.title(), fields));
        }
        ImportReport report = changes.report(table, cells);
        if (validateOnly || !report.isValid()) {
            return report;
        }
        for (int at = 0; at < commands.size(); at++) {
            job.at(ImportProgress.Step.WRITING, at, commands.size());
            job.write(commands.get(at), commands.get(at).toString());
        }
        return report.done(List.of());
    }

    private Optional<String> refusal(ImportJob job, SetBookingRules command) {
        return job.decide(command).outcome() instanceof Outcome.Rejected rejected
                ? Optional.of(rejected.text())
                : gateway.tooNew(command.since())
                        .map(failure -> Problem.of(failure).text());
    }

    /** @param excel true for an Excel workbook, false for CSV */
    CompletableFuture<Result<byte[]>> export(Call call, boolean excel) {
        return gateway.read(call, RuleImports::all)
                .thenCompose(result ->
                        gateway.runAsync(() -> result.map(all -> SheetWriter.file(RuleTable.rows(all), excel))));
    }

    private static List<BookingRules> all(SeatState state) {
        return List.copyOf(state.rules().all());
    }
}
