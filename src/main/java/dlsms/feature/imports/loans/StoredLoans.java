package dlsms.feature.imports.loans;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.IdTable;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.state.UserTable;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.table.DayRangeCells;
import dlsms.feature.imports.table.PeopleColumns;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.integration.sheet.Column;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The existing loan places and loans, as a table shows them. Immutable. */
final class StoredLoans {

    private final StateCopy stateCopy;
    private final Map<Integer, List<Loan>> loansByPlace;

    /** A copy of the records, which can be indexed outside the main loop. */
    record StateCopy(
            List<LoanPlace> places,
            List<Loan> loans,
            IdTable<User> users,
            IdTable<Seat> seats,
            PlaceDirectory directory,
            Calendars calendars,
            Level level,
            Instant now) {

        static StateCopy of(LibraryState state, Instant now) {
            return new StateCopy(
                    List.copyOf(state.loans().places()),
                    List.copyOf(state.loans().loans()),
                    state.users(),
                    state.seats(),
                    state.places().directory(),
                    state.calendars(),
                    state.level(),
                    now);
        }

        Calendar calendar(LoanPlace place) {
            return calendars.at(new Scope(place.branch(), ""));
        }

        LocalDate localDate(LoanPlace place, Instant moment) {
            return calendar(place).day(moment);
        }
    }

    StoredLoans(StateCopy stateCopy) {
        this.stateCopy = stateCopy;
        this.loansByPlace = stateCopy.loans().stream()
                .filter(loan -> studentId(loan.user()).isPresent())
                .collect(Collectors.groupingBy(Loan::place));
    }

    private Optional<String> studentId(UserId id) {
        return UserTable.findAccount(stateCopy.users(), id).map(User::studentId);
    }

    private Optional<Seat> seatOf(LoanPlace place) {
        return place.seat().flatMap(id -> stateCopy.seats().get(id.value()));
    }

    /** Returns the place's loans whose holders have an account. */
    List<Loan> loansAt(LoanPlace place) {
        return loansByPlace.getOrDefault(place.number(), List.of());
    }

    /** Returns the place's label. A seat's label may have changed since it became a loan place. */
    String label(LoanPlace place) {
        return seatOf(place).map(Seat::displayName).orElse(place.label());
    }

    /** Returns the place's area. A seat may have moved since it became a loan place. */
    Scope area(LoanPlace place) {
        return seatOf(place).map(Scope::of).orElse(new Scope(place.branch(), place.area()));
    }

    String title(LoanPlace place) {
        return stateCopy.directory().title(area(place)) + ", " + label(place);
    }

    /** Returns a loan's values. For a loan that ended early, the last day is its last full day. */
    ImportLoans.Row toRow(LoanPlace place, Loan loan) {
        Loan.Term term = loan.term();
        LocalDate last = term.ended()
                .map(end -> stateCopy.localDate(place, end).minusDays(1))
                .orElse(term.days().last());
        var days = new RuleTerms.Days(Collections.min(List.of(term.days().first(), last)), last);
        int extensionDays = term.canBeExtended() && term.ended().isEmpty() ? term.extensionDays() : 0;
        return new ImportLoans.Row(loan.number(), loan.user(), days, extensionDays, ImportLoans.Key.of(loan.key()));
    }

    /** Returns the non-empty cells of a row by column name, omitting the values that {@link #title} already shows. */
    Map<String, String> fields(LoanPlace place, Optional<ImportLoans.Row> loan) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(LoanColumns.KIND.name(), LoanColumns.cellText(place.kind()));
        fields.put(LoanColumns.OUT_OF_ORDER.name(), place.outOfOrder() ? "yes" : "no");
        loan.ifPresent(row -> {
            fields.put(PeopleColumns.STUDENT_ID.name(), studentId(row.user()).orElseThrow());
            fields.put(DayRangeCells.FIRST_DAY.name(), row.days().first().toString());
            fields.put(DayRangeCells.LAST_DAY.name(), row.days().last().toString());
            fields.put(LoanColumns.EXTENSION.name(), Integer.toString(row.extensionDays()));
            fields.put(
                    LoanColumns.KEY.name(), row.key().map(ImportLoans.Key::name).orElse(""));
            fields.put(LoanColumns.KEY_STATUS.name(), LoanColumns.cellText(LoanColumns.toKeyStatus(row.key())));
        });
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    /**
     * Returns the column titles and rows of an export: one row for each open loan, and one row for each place that has
     * no open loan.
     */
    List<List<String>> toExportRows() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(LoanColumns.EXPORT_COLUMNS.stream().map(Column::name).toList());
        for (LoanPlace place : stateCopy.places()) {
            List<Loan> openLoans = loansAt(place).stream()
                    .filter(loan -> loan.isOpen(stateCopy.now()))
                    .toList();
            openLoans.forEach(loan -> rows.add(cells(place, Optional.of(toRow(place, loan)))));
            if (openLoans.isEmpty()) {
                rows.add(cells(place, Optional.empty()));
            }
        }
        return rows;
    }

    private List<String> cells(LoanPlace place, Optional<ImportLoans.Row> loan) {
        Map<String, String> fields = fields(place, loan);
        fields.put(SeatColumns.BRANCH.name(), stateCopy.directory().branchName(place.branch()));
        fields.put(SeatColumns.AREA.name(), stateCopy.directory().areaName(area(place)));
        fields.put(LoanColumns.LABEL.name(), label(place));
        return LoanColumns.EXPORT_COLUMNS.stream()
                .map(column -> fields.getOrDefault(column.name(), ""))
                .toList();
    }
}
