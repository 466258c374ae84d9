package dlsms.feature.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Guest;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.reservations.ReservationImportFixture;
import dlsms.service.Call;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RuleTrialsTest extends ReservationImportFixture {

    private static final SeatId ROOM = new SeatId(7);
    private static final SeatId DESK_IN_ANOTHER_BRANCH = new SeatId(30);
    private static final UserId GUEST = new UserId(3);

    @Test
    void trialForOneBranchCountsWhatAGuestHasReservedElsewhere() {
        propose(STAFF, rule(Scope.ALL, BookingRule.DAY_RESERVATIONS_MAX));
        Instant morning = ago(0).truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(48 + 9));
        propose(STAFF, new LibraryCommand.Reserve(GUEST, DESK_IN_ANOTHER_BRANCH, hourFrom(morning)));
        var party = new PartyRequest(2, List.of(Guest.invited(GUEST, false)));
        Slot later = hourFrom(morning.plus(Duration.ofHours(3)));
        propose(STAFF, new LibraryCommand.Reserve(ALICE.user(), ROOM, later, false, party));
        propose(STAFF, new PartyCommand.AnswerInvitation(stored().getLast().id(), GUEST, true));

        var proposal = rule(new Scope("Main Library", ""), BookingRule.LIMITS_FOR_GUESTS);
        var call = new Call(STAFF, "", Duration.ofSeconds(30), Call.Freshness.LINEARIZABLE);
        RuleTrials.Trial trial = one.useCases.ruleTrials().run(call, List.of(proposal), 0);

        assertThat(trial.reservations()).isOne();
        assertThat(trial.reasons()).isEqualTo(Map.of(Refusal.GUEST_OVER_LIMIT, 1));
    }

    private static LibraryCommand.SetBookingRules rule(Scope scope, BookingRule rule) {
        return new LibraryCommand.SetBookingRules(scope, new TreeMap<>(Map.of(rule, 1)));
    }

    private static Slot hourFrom(Instant start) {
        return new Slot(start, start.plus(Duration.ofHours(1)));
    }
}
