package dlsms.term;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.LibraryRules;
import dlsms.term.judge.GroundTruth;
import dlsms.term.judge.Judge;
import dlsms.term.judge.Promise;
import dlsms.term.judge.Step;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the judge excuses a missing offer only if the user's other offer uses up a limit. */
class OtherOffersTest {

    @ParameterizedTest
    @CsvSource({
        "open_reservations_max: 1, 14:00, true",
        "open_reservations_max: 2, 14:00, false",
        "seats_at_a_time_max: 1, 11:00, true",
        "seats_at_a_time_max: 1, 14:00, false",
        "open_minutes_max: 239, 14:00, true",
        "open_minutes_max: 240, 14:00, false",
        "gap_minutes: 121, 14:00, true",
        "gap_minutes: 120, 14:00, false",
        "day_minutes_max: 239, 14:00, true",
        "day_minutes_max: 240, 14:00, false",
        "week_reservations_max: 1, 14:00, true",
        "week_reservations_max: 2, 14:00, false"
    })
    void freeSeatMustBeOfferedUnlessALimitIsUsedUp(String rule, String start, boolean isExcused) {
        var campus = new Campus();
        Library library = campus.library;
        campus.sets("{" + rule + "}");
        campus.ann.waitsFor(DESK, campus.from("10:00", "12:00"));
        assertThat(campus.ann.offeredSeats()).containsExactly(DESK);
        var judge = new Judge(library.state, new EmptyBuilding(library));

        var entry = new WaitlistEntry(
                new WaitlistId(2),
                campus.ann.id(),
                Optional.of(OTHER_DESK),
                "Main",
                Optional.of(campus.at(start)),
                Optional.of(campus.at(start).plusSeconds(7_200)),
                library.now(),
                Optional.empty(),
                Optional.empty(),
                "");
        LibraryEvent joinedWithoutOffer = LibraryEvent.Changed.added(Cause.WAITLIST_JOINED, entry);
        library.state.apply(joinedWithoutOffer);
        judge.observe(new Step(
                library.now(),
                Library.student(1),
                new LibraryCommand.JoinWaitlist(entry.user(), entry.seat(), "", entry.desired(), entry.end()),
                new Outcome.WaitlistJoined(entry),
                List.of(joinedWithoutOffer),
                List.of()));

        assertThat(judge.findings().stream().noneMatch(finding -> finding.promise() == Promise.NO_SEAT_IS_WASTED))
                .isEqualTo(isExcused);
    }

    private record EmptyBuilding(Library library) implements GroundTruth {

        @Override
        public boolean hasComplied(UserId user, ReservationId stay) {
            return true;
        }

        @Override
        public boolean knowsOnlyMessages(UserId user) {
            return false;
        }

        @Override
        public boolean isAsleep(UserId user) {
            return false;
        }

        @Override
        public Optional<ReadOffer> offerAsRead(WaitlistEntry entry) {
            return Optional.empty();
        }

        @Override
        public boolean isInside(UserId user, String branch) {
            return false;
        }

        @Override
        public boolean hasVisitedSince(UserId user, Instant time) {
            return false;
        }

        @Override
        public boolean isInUse(ReservationId reservation) {
            return false;
        }

        @Override
        public boolean hasUnreportedPassage(UserId user) {
            return false;
        }

        @Override
        public boolean isExempt(UserId user) {
            return false;
        }

        @Override
        public Outcome dryRun(UserId user, LibraryCommand command) {
            return new LibraryRules(Policy.DEFAULT)
                    .decide(library.state, Library.student(user.value()), library.now(), command)
                    .outcome();
        }
    }
}
