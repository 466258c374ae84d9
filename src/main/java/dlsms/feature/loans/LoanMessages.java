package dlsms.feature.loans;

import dlsms.core.seat.LoanKey;
import dlsms.core.seat.LoanLimits;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.value.SeatId;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.ListLoansResponse;
import dlsms.wire.v1.Loan;
import dlsms.wire.v1.LoanPlace;
import java.util.List;

/** Converts loans and their places to API messages. */
public final class LoanMessages {

    private LoanMessages() {}

    public static LoanPlace of(dlsms.core.seat.LoanPlace place) {
        return LoanPlace.newBuilder()
                .setId(place.number())
                .setBranch(place.branch())
                .setArea(place.area())
                .setLabel(place.label())
                .setKind(LoanPlace.Kind.valueOf(place.kind().name()))
                .setSeatId(place.seat().map(SeatId::value).orElse(0))
                .setOutOfOrder(place.outOfOrder())
                .build();
    }

    static LoanPlace of(Loans.PlaceView view) {
        return of(view.place()).toBuilder()
                .addAllLoanIds(view.loans())
                .addAllAllocationIds(view.allocations())
                .build();
    }

    public static Loan of(Loans.LoanView view) {
        dlsms.core.seat.Loan loan = view.loan();
        dlsms.core.seat.Loan.Term term = loan.term();
        var message = Loan.newBuilder()
                .setId(loan.number())
                .setPlace(of(view.place()))
                .setUserId(loan.user().value())
                .setAllocationId(loan.allocation())
                .setFirstDay(term.days().first().toString())
                .setLastDay(term.days().last().toString())
                .setState(state(view))
                .setExtended(term.extended())
                .setOverdue(loan.isOverdue(view.now()));
        view.holder().ifPresent(user -> message.setStudentId(user.studentId()).setUserName(user.name()));
        term.ended().map(Convert::timestamp).ifPresent(message::setEndedTime);
        if (term.canBeExtended() && !loan.isOver(view.now()) || view.canExtendLate()) {
            message.setExtendUntilDay(term.latestDay().toString())
                    .setExtendFromTime(Convert.timestamp(loan.end().minus(LoanLimits.EXTEND_WITHIN)));
        }
        return with(message, loan.key()).build();
    }

    private static Loan.State state(Loans.LoanView view) {
        if (view.loan().isOver(view.now())) {
            return Loan.State.OVER;
        }
        return view.now().isBefore(view.loan().term().slot().start()) ? Loan.State.UPCOMING : Loan.State.ACTIVE;
    }

    private static Loan.Builder with(Loan.Builder message, LoanKey key) {
        if (key.state() != LoanKey.State.NOT_GIVEN) {
            message.setKeyTime(Convert.timestamp(key.since()));
        }
        return message.setKeyState(Loan.KeyState.valueOf(key.state().name()))
                .setKey(key.name())
                .setIsCode(key.isCode())
                .addAllRemindTimes(
                        key.reminded().stream().map(Convert::timestamp).toList());
    }

    static ListLoansResponse.Builder list(List<Loans.LoanView> loans) {
        return ListLoansResponse.newBuilder()
                .addAllLoans(loans.stream().map(LoanMessages::of).toList());
    }

    static Result<RuleTerms.Days> days(String first, String last) {
        return Inputs.date("first_day", first)
                .flatMap(from -> Inputs.date("last_day", last).map(to -> new RuleTerms.Days(from, to)));
    }
}
