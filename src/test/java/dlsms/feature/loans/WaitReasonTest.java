package dlsms.feature.loans;

import static dlsms.core.rules.LendingFixture.DAY;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LendingFixture;
import dlsms.core.rules.Library;
import dlsms.feature.loans.WaitReason.Kind;
import dlsms.wire.v1.Application;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Students 1 and 2 are offered lockers 1 and 2. Student 3 wants only locker 1, and waits. */
class WaitReasonTest {

    private final LendingFixture term = new LendingFixture();
    private final Library library = term.library;

    @BeforeEach
    void draw() {
        term.announce(1, 2, 3);
        term.apply(1, 1);
        term.apply(2, 2);
        term.apply(3, 1);
        term.draw();
    }

    @Test
    void preferredPlaceIsTakenAlthoughAnotherIsFree() {
        assertThat(viewOf(3).waitReason()).map(WaitReason::kind).contains(Kind.PLACES_TAKEN);
        assertThat(viewOf(1).waitReason()).isEmpty();
    }

    @Test
    void declinedPlaceWaitsForTheOpenOffers() {
        term.by(1, new AllocationCommand.Withdraw(1));

        assertThat(viewOf(3).waitReason())
                .contains(new WaitReason(
                        Kind.OFFERS_OPEN, viewOf(2).application().award().answerBy()));
        Application shown = AllocationProtos.of(viewOf(3));
        assertThat(shown.getWaitReason()).isEqualTo(Application.WaitReason.OFFERS_OPEN);
        assertThat(shown.hasNextRoundTime()).isTrue();
    }

    @Test
    void preferredPlaceIsRemoved() {
        term.withReason("Repairs", new AllocationCommand.TakeOut(1, 1, true));

        assertThat(viewOf(3).waitReason()).map(WaitReason::kind).contains(Kind.PLACES_REMOVED);
    }

    @Test
    void periodIsAlmostOver() {
        term.accept(1, false);
        term.advance(DAY.multipliedBy(147));

        assertThat(viewOf(3).waitReason()).map(WaitReason::kind).contains(Kind.TOO_LATE);
    }

    @Test
    void nextHolderAwaitsTheKeyUntilItIsBack() {
        library.does(new LoanCommand.Lend(4, new UserId(5), term.days(0, 1), 0, false));
        library.does(new LoanCommand.HandOver(1, "K4", false));
        library.does(new LoanCommand.Lend(4, new UserId(6), term.days(2, 9), 0, false));
        term.advance(DAY.multipliedBy(2));
        assertThat(awaitsKey(1)).isFalse();
        assertThat(awaitsKey(2)).isTrue();

        library.does(new LoanCommand.TakeBack(1, false));

        assertThat(awaitsKey(2)).isFalse();
    }

    private boolean awaitsKey(int loan) {
        return LoanProtos.of(
                        Loans.LoanView.of(library.state, term.book().loan(loan).orElseThrow(), library.now()))
                .getAwaitsKey();
    }

    private ApplicationView viewOf(int student) {
        return ApplicationView.of(
                library.state,
                term.book().applications(1).of(new UserId(student)).orElseThrow(),
                library.now());
    }
}
