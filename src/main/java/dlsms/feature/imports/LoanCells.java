package dlsms.feature.imports;

import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanLimits;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.User;
import dlsms.core.seat.command.ImportLoans;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.UserId;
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

/** Reads the loan in a row, and finds the stored loan that it corrects. Not thread-safe. */
final class LoanCells {

    private final StoredLoans.Snapshot snapshot;
    private final StoredLoans stored;
    private final TableRows cells;
    private final ReservationPeople people;
    private final DayRangeCells dates;
    private final Set<Loan> matched = new HashSet<>();

    record Found(Optional<Loan> before, ImportLoans.Row after) {}

    LoanCells(SheetFile.Table table, StoredLoans.Snapshot snapshot, StoredLoans stored, TableRows cells) {
        this.snapshot = snapshot;
        this.stored = stored;
        this.cells = cells;
        this.people =
                new ReservationPeople(snapshot.users(), new KnownNames(snapshot.users(), List.of(), cells), cells);
        this.dates = new DayRangeCells(table, cells);
    }

    /** Returns whether a row has referred to the loan. */
    boolean isMatched(Loan loan) {
        return matched.contains(loan);
    }

    /** Returns the row's loan, or empty if it has none or a problem was reported. Empty cells keep stored values. */
    Optional<Found> read(SheetFile.Line line, LoanPlace place) {
        String person = ReservationPeople.described(line);
        boolean isKeyOut = LoanColumns.keyStatus(line.cell(LoanColumns.KEY_STATUS))
                .equals(Optional.of(LoanColumns.KeyStatus.ISSUED));
        if (person.isEmpty()
                && !isKeyOut
                && line.cell(DayRangeCells.FIRST).isEmpty()
                && line.cell(DayRangeCells.LAST).isEmpty()) {
            return Optional.empty();
        }
        int problems = cells.problemCount();
        Optional<User> user = people.find(line);
        if (user.isEmpty() && cells.problemCount() == problems) {
            cells.problem(
                    line,
                    PeopleColumns.ID,
                    (person.isEmpty() ? "the borrower is missing" : "'" + person + "' matches no account")
                            + ": a loan needs a known student ID, email address or card");
        }
        Optional<LocalDate> first =
                line.cell(DayRangeCells.FIRST).isEmpty() ? Optional.empty() : dates.day(line, DayRangeCells.FIRST);
        Optional<LocalDate> last = dates.day(line, DayRangeCells.LAST);
        return cells.problemCount() == problems
                ? Optional.of(loan(line, place, user.orElseThrow().id(), first, last.orElseThrow()))
                : Optional.empty();
    }

    private Found loan(SheetFile.Line line, LoanPlace place, UserId user, Optional<LocalDate> first, LocalDate last) {
        LocalDate today = snapshot.day(place, snapshot.now());
        var typed = new RuleTerms.Days(first.orElse(Collections.min(List.of(today, last))), last);
        Optional<Loan> before = match(place, user, typed, first.isPresent());
        before.ifPresent(matched::add);
        Optional<ImportLoans.Row> old = before.map(loan -> stored.row(place, loan));
        var days = new RuleTerms.Days(
                first.or(() -> old.map(row -> row.days().first())).orElse(typed.first()), last);
        int extension = line.cell(LoanColumns.EXTENSION).isEmpty()
                ? old.map(ImportLoans.Row::extensionDays).orElse(0)
                : cells.number(line, LoanColumns.EXTENSION, 0, LoanLimits.EXTENSION_DAYS_MAX)
                        .orElse(0);
        if (old.filter(row -> row.days().equals(days)).isEmpty()) { // an extended loan may exceed the limit
            LoanPeriods.check(days, extension)
                    .ifPresent(failure ->
                            cells.problem(line.row(), "", Problem.of(failure).text()));
        }
        Optional<ImportLoans.Key> key = key(line, old.flatMap(ImportLoans.Row::key), days.has(today));
        return new Found(before, new ImportLoans.Row(before.map(Loan::number).orElse(0), user, days, extension, key));
    }

    /**
     * Finds the person's loan that is open and overlaps these days, or that has the same first or last day. A row
     * without a first day also matches a loan that was ended early.
     */
    private Optional<Loan> match(LoanPlace place, UserId user, RuleTerms.Days days, boolean hasFirstDay) {
        return stored.at(place).stream()
                .filter(loan -> loan.user().equals(user) && !isMatched(loan))
                .filter(loan -> {
                    RuleTerms.Days own = stored.row(place, loan).days();
                    return own.first().equals(days.first())
                            || loan.term().days().last().equals(days.last())
                            || loan.term().ended().isPresent()
                                    && !hasFirstDay
                                    && loan.term().days().has(days.first())
                            || loan.isOpen(snapshot.now()) && (own.has(days.first()) || days.has(own.first()));
                })
                .max(Comparator.comparing(loan -> loan.isOpen(snapshot.now())));
    }

    /** Without a status, a key number means that the key is out, but only while the loan is running. */
    private Optional<ImportLoans.Key> key(SheetFile.Line line, Optional<ImportLoans.Key> old, boolean isRunning) {
        Optional<String> name = cells.text(line, LoanColumns.KEY, TextRule.KEY).map(Digits::repairedLabel);
        if (name.filter(text -> !text.matches("[0-9A-Z]"))
                .flatMap(TableRows::answer)
                .isPresent()) {
            cells.problem(line, LoanColumns.KEY, "'" + name.get() + "' is not a key number: map it to key_status");
        }
        String cell = line.cell(LoanColumns.KEY_STATUS);
        Optional<LoanColumns.KeyStatus> given = LoanColumns.keyStatus(cell);
        if (given.isEmpty() && !cell.isEmpty()) {
            cells.problem(line, LoanColumns.KEY_STATUS, "'" + cell + "' must be issued, code or none");
        }
        return switch (given.orElse(
                name.isPresent() && isRunning && old.isEmpty()
                        ? LoanColumns.KeyStatus.ISSUED
                        : LoanColumns.keyStatus(old))) {
            case NONE -> Optional.empty();
            case CODE -> Optional.of(new ImportLoans.Key("", true)); // the code itself is never stored
            case ISSUED ->
                Optional.of(new ImportLoans.Key(
                        name.or(() -> old.map(ImportLoans.Key::name)).orElse(""), false));
        };
    }
}
