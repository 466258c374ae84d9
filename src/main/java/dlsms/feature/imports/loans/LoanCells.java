package dlsms.feature.imports.loans;

import dlsms.core.model.Loan;
import dlsms.core.model.LoanLimits;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.User;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.people.RowUserResolver;
import dlsms.feature.imports.people.UserSeatResolver;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.DayRangeCells;
import dlsms.feature.imports.table.MangledNumbers;
import dlsms.feature.imports.table.PeopleColumns;
import dlsms.integration.sheet.SheetFile;
import dlsms.service.LoanPeriods;
import dlsms.service.Problem;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the loan in a spreadsheet row. If the row updates a stored loan, also finds that loan. Not thread-safe. */
final class LoanCells {

    private final StoredLoans.StateCopy stateCopy;
    private final StoredLoans storedLoans;
    private final CellReader cells;
    private final RowUserResolver userResolver;
    private final DayRangeCells dates;
    private final Set<Loan> matchedLoans = new HashSet<>();

    record ParsedLoan(Optional<Loan> before, ImportLoans.Row after) {}

    LoanCells(SheetFile.Table table, StoredLoans.StateCopy stateCopy, StoredLoans storedLoans, CellReader cells) {
        this.stateCopy = stateCopy;
        this.storedLoans = storedLoans;
        this.cells = cells;
        this.userResolver = new RowUserResolver(
                stateCopy.users(),
                new UserSeatResolver(stateCopy.users(), List.of(), stateCopy.directory(), cells),
                cells);
        this.dates = new DayRangeCells(table, cells);
    }

    /** Returns whether a row has referred to the loan. */
    boolean isMatched(Loan loan) {
        return matchedLoans.contains(loan);
    }

    /** Returns the row's loan, or empty if it has none or a problem was reported. Empty cells keep stored values. */
    Optional<ParsedLoan> read(SheetFile.Line line, LoanPlace place) {
        String person = RowUserResolver.describePerson(line);
        boolean isKeyOut = LoanColumns.toKeyStatus(line.cell(LoanColumns.KEY_STATUS))
                .equals(Optional.of(LoanColumns.KeyStatus.ISSUED));
        if (person.isEmpty()
                && !isKeyOut
                && line.cell(DayRangeCells.FIRST_DAY).isEmpty()
                && line.cell(DayRangeCells.LAST_DAY).isEmpty()) {
            return Optional.empty();
        }
        int problemCountBefore = cells.problemCount();
        Optional<User> user = userResolver.find(line);
        if (user.isEmpty() && cells.problemCount() == problemCountBefore) {
            cells.reportProblem(
                    line,
                    PeopleColumns.STUDENT_ID,
                    (person.isEmpty() ? "the borrower is missing" : "'" + person + "' matches no account")
                            + ": a loan needs a known student ID, email address or card");
        }
        Optional<LocalDate> firstDay = line.cell(DayRangeCells.FIRST_DAY).isEmpty()
                ? Optional.empty()
                : dates.readDate(line, DayRangeCells.FIRST_DAY);
        Optional<LocalDate> lastDay = dates.readLastDay(line, firstDay);
        return cells.problemCount() == problemCountBefore
                ? Optional.of(parseLoan(line, place, user.orElseThrow().id(), firstDay, lastDay.orElseThrow()))
                : Optional.empty();
    }

    private ParsedLoan parseLoan(
            SheetFile.Line line, LoanPlace place, UserId user, Optional<LocalDate> firstDay, LocalDate lastDay) {
        LocalDate today = stateCopy.localDate(place, stateCopy.now());
        var rowDays = new RuleTerms.Days(firstDay.orElse(Collections.min(List.of(today, lastDay))), lastDay);
        Optional<Loan> before = findStoredLoan(place, user, rowDays, firstDay.isPresent());
        before.ifPresent(matchedLoans::add);
        Optional<ImportLoans.Row> old = before.map(loan -> storedLoans.toRow(place, loan));
        var days = new RuleTerms.Days(
                firstDay.or(() -> old.map(row -> row.days().first())).orElse(rowDays.first()), lastDay);
        int extensionDays = line.cell(LoanColumns.EXTENSION).isEmpty()
                ? old.map(ImportLoans.Row::extensionDays).orElse(0)
                : cells.number(line, LoanColumns.EXTENSION, 0, LoanLimits.EXTENSION_DAYS_MAX)
                        .orElse(0);
        if (old.filter(row -> row.days().equals(days)).isEmpty()) { // an extended loan may exceed the limit
            LoanPeriods.check(days, extensionDays)
                    .ifPresent(failure -> cells.reportProblem(
                            line.row(), "", Problem.of(failure).text()));
        }
        Optional<ImportLoans.Key> key = readKey(line, old.flatMap(ImportLoans.Row::key), days.contains(today));
        return new ParsedLoan(
                before, new ImportLoans.Row(before.map(Loan::number).orElse(0), user, days, extensionDays, key));
    }

    /**
     * Finds the user's stored loan that a row refers to. A loan matches if it has the same first day or the same last
     * day as the row. An open loan also matches if it overlaps the row's period. A loan that was ended early can also
     * match if the row gives no first day.
     */
    private Optional<Loan> findStoredLoan(LoanPlace place, UserId user, RuleTerms.Days days, boolean hasFirstDay) {
        return storedLoans.loansAt(place).stream()
                .filter(loan -> loan.user().equals(user) && !isMatched(loan))
                .filter(loan -> {
                    RuleTerms.Days storedDays = storedLoans.toRow(place, loan).days();
                    return storedDays.first().equals(days.first())
                            || loan.term().days().last().equals(days.last())
                            || loan.term().ended().isPresent()
                                    && !hasFirstDay
                                    && loan.term().days().contains(days.first())
                            || loan.isOpen(stateCopy.now())
                                    && (storedDays.contains(days.first()) || days.contains(storedDays.first()));
                })
                .max(Comparator.comparing(loan -> loan.isOpen(stateCopy.now())));
    }

    /**
     * Reads the row's locker or carrel key. If the row has a key number but no key status, the key counts as issued
     * only if the loan is running.
     */
    private Optional<ImportLoans.Key> readKey(SheetFile.Line line, Optional<ImportLoans.Key> old, boolean isRunning) {
        Optional<String> name =
                cells.readText(line, LoanColumns.KEY, TextRule.KEY).map(MangledNumbers::repairLabel);
        if (name.filter(text -> !text.matches("[0-9A-Z]"))
                .flatMap(CellReader::parseBoolean)
                .isPresent()) {
            cells.reportProblem(
                    line,
                    LoanColumns.KEY,
                    "'" + name.get() + "' is not a key number: match this column to 'Key issued'");
        }
        String cell = line.cell(LoanColumns.KEY_STATUS);
        Optional<LoanColumns.KeyStatus> statusInFile = LoanColumns.toKeyStatus(cell);
        if (statusInFile.isEmpty() && !cell.isEmpty()) {
            cells.reportProblem(line, LoanColumns.KEY_STATUS, "'" + cell + "' must be issued, code or none");
        }
        return switch (statusInFile.orElse(
                name.isPresent() && isRunning && old.isEmpty()
                        ? LoanColumns.KeyStatus.ISSUED
                        : LoanColumns.toKeyStatus(old))) {
            case NONE -> Optional.empty();
            case CODE -> Optional.of(new ImportLoans.Key("", true)); // the code itself is never stored
            case ISSUED ->
                Optional.of(new ImportLoans.Key(
                        name.or(() -> old.map(ImportLoans.Key::name)).orElse(""), false));
        };
    }
}
