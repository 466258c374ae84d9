package dlsms.feature.imports.rules;

import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.LibraryCommand.SetBookingRules;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.feature.imports.table.ChangeList;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportOptions;
import dlsms.feature.imports.table.ImportPlan;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.ImportTable;
import dlsms.feature.imports.table.RefusalSentences;
import dlsms.feature.imports.table.TableSource;
import dlsms.feature.settings.BookingSettings;
import dlsms.integration.sheet.SheetFile;
import dlsms.service.Gateway;
import dlsms.service.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Imports and exports booking rules. Thread-safe. */
public record RuleImports(Gateway gateway) implements ImportTable {

    @Override
    public TableSource source() {
        return RuleTable.SOURCE;
    }

    private static String emptyGroupsRemark(ImportJob job, RuleTable.Target target, SetBookingRules command) {
        var rules = new BookingRules(0, target.scope(), command.values(), command.terms(), new TreeMap<>());
        return job.read(state -> state.accounts().groupsWithoutMembers(List.of(rules))).stream()
                .map(group -> group.equals(target.scope().group())
                        ? " (no account has this group)"
                        : " (no account has the group " + group + ")")
                .collect(Collectors.joining());
    }

    @Override
    public ImportPlan plan(ImportJob job, SheetFile.Table table, ImportOptions options) {
        var cells = job.newCellReader(Calendars.NONE);
        var changes = new ChangeList();
        Map<RuleTable.Target, Map<String, String>> storedRules = new LinkedHashMap<>();
        job.read(RuleImports::allRules)
                .forEach(ruleSet -> storedRules.put(
                        RuleTable.Target.of(ruleSet), RuleTable.fields(ruleSet.values(), ruleSet.terms())));
        Map<RuleTable.Target, RuleTable.RuleSet> ruleSets = RuleTable.read(table, job, cells);
        List<SetBookingRules> commands = new ArrayList<>();
        ruleSets.forEach((target, ruleSet) -> {
            SetBookingRules command = job.read(state -> BookingSettings.withStoredRules(state, ruleSet.command()));
            Map<String, String> newFields = RuleTable.fields(command.values(), command.terms());
            String title = target.title(job.places()) + emptyGroupsRemark(job, target, command);
            Map<String, String> oldFields = storedRules.getOrDefault(target, Map.of());
            if (changes.compare(ruleSet.row(), title, oldFields, newFields)) {
                commands.add(command);
                checkCommand(job, command)
                        .ifPresent(
                                why -> cells.reportProblem(ruleSet.row(), "", target.title(job.places()) + ": " + why));
            }
        });
        if (storedRules.size() + changes.count(ImportReport.Kind.ADDED) > PlaceRecord.RECORD_NUMBER_MAX) {
            cells.reportProblem(Refusal.limitReached("bookingRulesMax", PlaceRecord.RECORD_NUMBER_MAX)
                    .text());
        }
        storedRules.keySet().removeAll(ruleSets.keySet());
        if (job.skippedRows().canFindMissing()) {
            storedRules.forEach((target, fields) -> changes.addMissing(target.title(job.places()), fields));
        }
        return ImportPlan.of(changes.toReport(table, cells), commands, command -> 1);
    }

    private Optional<String> checkCommand(ImportJob job, SetBookingRules command) {
        return job.dryRun(command).outcome() instanceof Outcome.Rejected rejected
                ? Optional.of(RefusalSentences.of(rejected))
                : gateway.checkLevel(command.requiredLevel())
                        .or(() -> job.read(state -> BookingSettings.checkZone(state, command)))
                        .map(failure -> Problem.of(failure).text());
    }

    /** Copies all rules from the state. The supplier turns them into rows, on another thread. */
    public static Supplier<Iterable<List<String>>> export(LibraryState state) {
        List<BookingRules> rules = allRules(state);
        PlaceDirectory places = state.places().directory();
        return () -> RuleTable.toExportRows(rules, places);
    }

    private static List<BookingRules> allRules(LibraryState state) {
        return List.copyOf(state.rules().all());
    }
}
