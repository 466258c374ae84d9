package dlsms.core.rules.loans;

import static dlsms.core.rules.LendingFixture.DANA;
import static dlsms.core.rules.LendingFixture.DAY;
import static dlsms.core.rules.LendingFixture.ELI;
import static dlsms.core.rules.LendingFixture.SEAT_PLACE;
import static dlsms.core.rules.LendingFixture.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.AllocationCommand.Accept;
import dlsms.core.model.command.AllocationCommand.Announce;
import dlsms.core.model.command.AllocationCommand.Apply;
import dlsms.core.model.command.AllocationCommand.CancelAllocation;
import dlsms.core.model.command.AllocationCommand.EnterNumber;
import dlsms.core.model.command.AllocationCommand.RemoveTicket;
import dlsms.core.model.command.AllocationCommand.TakeOut;
import dlsms.core.model.command.AllocationCommand.Withdraw;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand.EndLoan;
import dlsms.core.model.command.LoanCommand.ExtendLoan;
import dlsms.core.model.command.LoanCommand.SetOutOfOrder;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LendingFixture;
import dlsms.core.rules.Library;
import dlsms.engine.hash.Sha256;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Example-based tests of the allocation rules. */
class AllocationRulesTest {

    private static final String NUMBER = "ab".repeat(32);

    private final LendingFixture term = new LendingFixture();
    private final Library library = term.library;

    private String enters(Actor staff, String number, boolean substitute) {
        return resultOf(library.does(staff, new EnterNumber(1, number, substitute)));
    }

    /** Applicants receive the hash of the list by email, so the format of the list must never change. */
    @Test
    void frozenListContainsTermsPlacesAndTicketsSortedByCode() {
        term.announce(2, SEAT_PLACE);
        term.apply(2);
        term.apply(1, 2);
        term.apply(1, SEAT_PLACE, 2);
        term.setGroup(2, "phd");
        term.advance(DAY);
        String list = """
                allocation 1 Summer
                branch Main
                note Keys are
                note at the desk.
                period 2026-04-01 2026-07-30
                apply-until 2026-03-03T08:00:00Z
                accounts all
                weight 3 PhD
                number 2026-03-04T08:00:00Z hex https://beacon.example.org/7 Round 7
                substitute 2026-03-06T08:00:00Z 5 https://lotto.example.org/ Lotto
                answer-hours 72
                extension-days 30
                place 2 Basement / L2
                place 5 Silent / 1
                ticket T1 1 5 2
                ticket T2 3 any
                """;
        assertThat(term.allocation().draw().freeze().orElseThrow().sha256()).isEqualTo(Sha256.hex(list));
        assertThat(resultOf(term.apply(3, 2))).isEqualTo("APPLICATIONS_CLOSED");
        assertThat(resultOf(term.apply(1, 2))).isEqualTo("APPLICATIONS_CLOSED");
    }

    @Test
    void onlyEligibleUsersCanApply() {
        var applicants = new AllocationTerms.Applicants(List.of("PhD"), false, new TreeMap<>());
        library.does(new Announce(term.terms(List.of(1), applicants), false));
        assertThat(resultOf(term.apply(1, 1))).isEqualTo("ACCOUNT_NOT_CONFIRMED");
        library.does(new LibraryCommand.LinkPerson(
                new ExternalIdentity("university", "ann"), "S1", "Ann", UserChange.NONE, "hash"));
        assertThat(resultOf(term.apply(1, 1))).isEqualTo("ALLOCATION_FOR_GROUPS");
        term.setGroup(1, "PhD");
        assertThat(resultOf(term.apply(1, 2))).isEqualTo("NOT_IN_ALLOCATION");
        assertThat(resultOf(term.apply(1, 1))).isEqualTo("done");
        assertThat(resultOf(term.by(1, new EnterNumber(1, NUMBER, false)))).isEqualTo("NOT_ALLOWED");
    }

    @Test
    void applicantsWithTheSameCodeGetDistinctTickets() {
        term.announce(1);
        Stream.of(1, 2).forEach(student -> term.by(student, new Apply(1, "SAME", List.of(), true)));
        assertThat(term.book().applications(1).all().map(each -> each.ticket().code()))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void drawRequiresTwoStaffToEnterTheSamePublishedNumber() {
        term.announce(1);
        term.advance(DAY);
        assertThat(enters(DANA, NUMBER, false)).isEqualTo("NUMBER_TOO_EARLY");
        term.advance(DAY);
        assertThat(enters(DANA, "1 2 3 4 5", true)).isEqualTo("NUMBER_TOO_EARLY");
        assertThat(enters(DANA, "1 2 3 4 5", false)).isEqualTo("NUMBER_MALFORMED");
        assertThat(enters(Library.STAFF, NUMBER, false))
                .as("a token without an account")
                .isEqualTo("NOT_ALLOWED");
        var program = (Outcome.Registered)
                library.does(new LibraryCommand.Register(MachineAccountIds.PROGRAM_PREFIX + "x", "x", "", Role.STAFF));
        assertThat(enters(Actor.of(program.user()), NUMBER, false)).isEqualTo("NOT_ALLOWED");
        enters(DANA, NUMBER, false);
        enters(DANA, NUMBER, false);
        enters(ELI, "cd".repeat(32), false);
        assertThat(term.allocation().isDrawn()).isFalse();
        enters(ELI, NUMBER, false);
        assertThat(term.allocation().draw().drawn().orElseThrow().number()).isEqualTo(NUMBER);
        assertThat(term.allocation().draw().mismatches()).isEqualTo(1);
        assertThat(enters(DANA, NUMBER, false)).isEqualTo("ALREADY_DRAWN");
    }

    @Test
    void onlyTheSubstituteNumberIsAcceptedOnceItIsPublished() {
        term.announce(1);
        term.apply(1);
        term.advance(DAY.multipliedBy(3));
        enters(DANA, NUMBER, false);
        term.advance(DAY);
        assertThat(enters(ELI, NUMBER, false)).isEqualTo("SUBSTITUTE_COUNTS");
        enters(ELI, "5 4 3 2 1", true);
        enters(DANA, "01,02,03,04,05", true);
        assertThat(term.allocation().draw().drawn().orElseThrow().number()).isEqualTo("1-2-3-4-5");
        assertThat(term.allocation().draw().mismatches()).isZero();
        assertThat(term.queue()).containsExactly("OFFERED 1");
    }

    @Test
    void erasedApplicantStaysInTheListAndGetsNoPlace() {
        term.announce(1);
        Stream.of(1, 2, 3).forEach(term::apply);
        library.does(new LibraryCommand.EraseUser(new UserId(1)));
        term.advance(DAY);
        DrawProgress.Freeze freeze = term.allocation().draw().freeze().orElseThrow();
        library.does(new LibraryCommand.EraseUser(new UserId(2)));
        library.later(DAY);
        library.does(new AccountCommand.ReviewAccounts(List.of(new UserId(1), new UserId(2))));
        assertThat(library.state.user(new UserId(2))).isEmpty();
        library.later(DAY.negated());
        term.draw();
        assertThat(term.queue()).containsExactly("ERASED", "ERASED", "OFFERED 1");
        assertThat(term.allocation().draw().freeze()).contains(freeze);
        assertThat(freeze.tickets()).isEqualTo(3);
    }

    /** The cluster was down at the deadline, so the hash of the list appeared only after the number was public. */
    @Test
    void numberPublishedBeforeTheListWasFrozenIsRefused() {
        term.announce(1);
        library.later(DAY.multipliedBy(2));
        library.tick();
        assertThat(enters(DANA, NUMBER, false)).isEqualTo("SUBSTITUTE_COUNTS");
        term.advance(DAY.multipliedBy(2));
        assertThat(enters(DANA, "1 2 3 4 5", true)).isEqualTo("done");

        term.announce(2);
        library.later(DAY.multipliedBy(4));
        library.tick();
        assertThat(resultOf(library.does(DANA, new EnterNumber(2, "1 2 3 4 5", true))))
                .isEqualTo("ALLOCATION_OVER");
    }

    @Test
    void staffCanAcceptAUsersOfferButCannotWaiveBetterPlaces() {
        drawFourForThree();
        assertThat(resultOf(library.does(new Accept(1, new UserId(2), 0, true))))
                .isEqualTo("NOT_ALLOWED");
        assertThat(resultOf(library.does(new Accept(1, new UserId(2), 0, false))))
                .isEqualTo("done");
        assertThat(resultOf(library.does(new ExtendLoan(1, Optional.empty())))).isEqualTo("EXTENSION_TOO_EARLY");
    }

    @Test
    void outOfOrderSeatCannotBeReservedUntilItIsRepaired() {
        term.announce(SEAT_PLACE);
        term.apply(1);
        term.draw();
        Reservation before = library.reserved(2, 1, Library.hours(100, 101));
        term.withReason("The lamp is broken", new SetOutOfOrder(SEAT_PLACE, true));
        assertThat(library.status(before)).contains(Reservation.Status.CANCELLED);
        assertThat(resultOf(library.reserve(2, 1, Library.hours(1_000, 1_001)))).isEqualTo("SEAT_IN_MAINTENANCE");
        library.does(new SetOutOfOrder(SEAT_PLACE, false));
        assertThat(term.queue()).containsExactly("OFFERED 5");
        assertThat(resultOf(library.reserve(2, 1, Library.hours(100, 101)))).isEqualTo("done");
        assertThat(resultOf(library.reserve(2, 1, Library.hours(1_000, 1_001)))).isEqualTo("SEAT_LENT");
    }

    private void drawFourForThree() {
        term.announce(1, 2, 3);
        Stream.of(1, 2, 3, 4).forEach(student -> term.apply(student, 1, 2, 3));
        term.draw();
    }

    @Test
    void declinedPlacesAreReassignedOnlyAfterAllOffersAreAnswered() {
        drawFourForThree();
        term.by(1, new Withdraw(1));
        term.accept(2, true);
        assertThat(term.queue()).containsExactly("DECLINED", "ACCEPTED 2", "OFFERED 3", "WAITING");
        term.accept(3, false);
        assertThat(term.queue()).containsExactly("DECLINED", "ACCEPTED 2", "ACCEPTED 1", "OFFERED 3");
        assertThat(term.loan(3).place()).isEqualTo(1);
        assertThat(resultOf(term.by(3, new Withdraw(1)))).isEqualTo("PLACE_ACCEPTED_ALREADY");
        assertThat(resultOf(term.by(4, new Accept(1, new UserId(4), 2, false)))).isEqualTo("NO_OFFER");
        assertThat(resultOf(term.by(3, new Accept(1, new UserId(4), 0, false)))).isEqualTo("NOT_ALLOWED");
        library.later(DAY.multipliedBy(3));
        assertThat(resultOf(term.accept(4, false)))
                .as("the tick has not come yet")
                .isEqualTo("NO_OFFER");
    }

    @Test
    void placeReturnedDuringTheLoanPeriodGoesToAWaitingApplicant() {
        drawFourForThree();
        Stream.of(1, 2, 3).forEach(student -> term.accept(student, false));
        term.advance(DAY.multipliedBy(60));
        term.by(1, new EndLoan(term.loan(1).number(), false));
        assertThat(term.queue()).containsExactly("GAVE_BACK", "ACCEPTED 2", "ACCEPTED 3", "OFFERED 1");
        term.accept(4, false);
        assertThat(term.loan(4).term().days())
                .isEqualTo(new RuleTerms.Days(
                        term.days(0, 0).first(),
                        term.allocation().terms().days().last()));
    }

    @Test
    void holderOfABrokenPlaceBecomesFirstInLineWithoutDisplacingAnyone() {
        drawFourForThree();
        Stream.of(1, 2, 3).forEach(student -> term.accept(student, false));
        assertThat(resultOf(library.does(new SetOutOfOrder(1, true)))).isEqualTo("REASON_NEEDED");
        term.withReason("The lock is broken", new SetOutOfOrder(1, true));
        assertThat(term.queue()).containsExactly("WAITING", "ACCEPTED 2", "ACCEPTED 3", "WAITING");
        assertThat(term.loan(1).isOver(library.now())).isTrue();
        library.does(new SetOutOfOrder(1, false));
        assertThat(term.queue()).containsExactly("OFFERED 1", "ACCEPTED 2", "ACCEPTED 3", "WAITING");
        assertThat(term.allocation().changes())
                .extracting(change -> change.kind() + " " + change.reason())
                .containsExactly("OUT_OF_ORDER The lock is broken", "PUT_BACK ");
    }

    @Test
    void everyStaffChangeRequiresAndRecordsAReason() {
        drawFourForThree();
        term.accept(2, true);
        List<LibraryCommand> changes = List.of(
                new RemoveTicket(1, "T1"), new EndLoan(1, false), new TakeOut(1, 3, true), new CancelAllocation(1));
        for (LibraryCommand change : changes) {
            assertThat(resultOf(term.withReason(" ", change))).isEqualTo("REASON_NEEDED");
            assertThat(resultOf(term.withReason("Reason " + changes.indexOf(change), change)))
                    .isEqualTo("done");
        }
        term.advance(Duration.ZERO);
        assertThat(term.queue()).containsExactly("REMOVED", "REMOVED", "CANCELLED", "CANCELLED");
        assertThat(term.book().all().toList().toString()).contains("Reason 0", "Reason 1", "Reason 2", "Reason 3");
    }

    @Test
    void branchStaffManageAllocationsOnlyInTheirOwnBranch() {
        library.does(new LibraryCommand.AddSeat("Annex", "Hall", false, false, false));
        term.announce(1);
        Stream.of("Annex", "Main").forEach(branch -> {
            library.does(new LibraryCommand.ChangeUser(
                    new UserId(1), UserChange.NONE.withAssignment(Optional.of(Assignment.managerOf(List.of(branch))))));
            assertThat(resultOf(library.does(Library.student(1).withReason("Closed"), new CancelAllocation(1))))
                    .isEqualTo(branch.equals("Main") ? "done" : "NOT_ALLOWED");
        });
    }

    @Test
    void namesAreDeletedFirstAndTicketsAreDeletedAfter400Days() {
        library.does(new NameRetentionCommand.KeepNames(30));
        drawFourForThree();
        term.accept(1, false);
        term.advance(DAY.multipliedBy(178));
        assertThat(term.book().all().flatMap(each -> each.owner().stream())).hasSize(5);
        int before = library.events.size();
        term.advance(DAY);
        assertThat(term.book().all().flatMap(each -> each.owner().stream())).isEmpty();
        assertThat(library.events.subList(before, library.events.size()).toString())
                .doesNotContainPattern("user=[1-9]");
        assertThat(term.book().applications()).hasSize(4);
        term.advance(DAY.multipliedBy(370));
        assertThat(term.book().all().filter(each -> !(each instanceof LoanPlace)))
                .containsExactly(term.allocation());
        assertThat(term.allocation().archived()).isTrue();
        assertThat(library.state.nextDeadline()).isEmpty();
    }
}
