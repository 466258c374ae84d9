package dlsms.feature.loans;

import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanLimits;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.value.SeatId;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.ListLoansResponse;
import dlsms.wire.v1.Loan;
import dlsms.wire.v1.LoanPlace;
import java.util.List;

/** Converts loans and their places to API messages. */
public final class LoanProtos {

    private LoanProtos() {}

    public static LoanPlace of(dlsms.core.model.LoanPlace place) {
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
        dlsms.core.model.Loan loan = view.loan();
        dlsms.core.model.Loan.Term term = loan.term();
        var message = Loan.newBuilder()
                .setId(loan.number())
                .setPlace(of(view.place()))
                .setUserId(loan.user().value())
                .setAllocationId(loan.allocation())
                .setFirstDay(term.days().first().toString())
                .setLastDay(term.days().last().toString())
                .setState(stateOf(view))
                .setExtended(term.extended())
                .setOverdue(loan.isOverdue(view.now()))
                .setAwaitsKey(view.awaitsKey());
        view.holder().ifPresent(user -> message.setStudentId(user.studentId()).setUserName(user.name()));
        term.ended().map(Convert::timestamp).ifPresent(message::setEndedTime);
        loan.lastUse().map(Convert::timestamp).ifPresent(message::setLastUseTime);
        if (term.canBeExtended() && !loan.isOver(view.now()) || view.canExtendLate()) {
            message.setExtendUntilDay(term.lastExtensionDay().toString())
                    .setExtendFromTime(Convert.timestamp(loan.end().minus(LoanLimits.EXTENSION_WINDOW)));
        }
        return withKey(message, loan.key()).build();
    }

    private static Loan.State stateOf(Loans.LoanView view) {
        if (view.loan().isOver(view.now())) {
            return Loan.State.OVER;
        }
        return view.now().isBefore(view.loan().term().slot().start()) ? Loan.State.UPCOMING : Loan.State.ACTIVE;
    }

    private static Loan.Builder withKey(Loan.Builder message, LoanKey key) {
        if (key.state() != LoanKey.State.NOT_GIVEN) {
            message.setKeyTime(Convert.timestamp(key.since()));
        }
        return message.setKeyState(Loan.KeyState.valueOf(key.state().name()))
                .setKey(key.name())
                .setIsCode(key.isCode())
                .addAllRemindTimes(
                        key.reminders().stream().map(Convert::timestamp).toList());
    }

    static ListLoansResponse.Builder toListResponse(List<Loans.LoanView> loans) {
        return ListLoansResponse.newBuilder()
                .addAllLoans(loans.stream().map(LoanProtos::of).toList());
    }

    static RuleTerms.Days parseDays(String first, String last) {
        return new RuleTerms.Days(Inputs.date("first_day", first), Inputs.date("last_day", last));
    }
}
