package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.Refusals;
import dlsms.engine.port.Answer;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandAnswerTest {

    private static final Instant NOON = Instant.parse("2026-11-02T12:00:00.123456Z");
    private static final Slot SLOT = new Slot(NOON, NOON.plusSeconds(60));
    private static final Reservation RESERVATION = new Reservation(
            new ReservationId(5),
            new UserId(1),
            new SeatId(2),
            SLOT,
            Reservation.Status.CHECKED_IN,
            NOON,
            Optional.of(NOON.plusSeconds(1)),
            Optional.empty(),
            ReservationDetails.DEFAULT);
    private static final WaitlistEntry ENTRY = new WaitlistEntry(
            new WaitlistId(3),
            new UserId(1),
            Optional.empty(),
            "Main",
            Optional.empty(),
            Optional.empty(),
            NOON,
            Optional.of(NOON),
            Optional.of(new Offer(new SeatId(2), SLOT, NOON, Offer.Kind.HELD)),
            "");

    /** Returns at least one outcome of each type, as {@link #examplesCoverEveryOutcomeType} checks. */
    private static List<Outcome> outcomes() {
        var outcomes = new ArrayList<Outcome>(List.of(
                new Outcome.Done(),
                new Outcome.Registered(
                        new User(new UserId(1), "S1", "Alice", "$2b$", Role.STAFF, NOON, AccountDetails.NEW)),
                new Outcome.SeatAdded(
                        new Seat(new SeatId(2), "Main", "Silent", true, true, true, "", SeatDetails.DEFAULT)),
                new Outcome.Reserved(RESERVATION),
                new Outcome.CheckedIn(RESERVATION),
                new Outcome.Cancelled(RESERVATION),
                new Outcome.WaitlistJoined(ENTRY),
                new Outcome.WaitlistLeft(ENTRY),
                new Outcome.Notified(ENTRY, "S1", "free"),
                new Outcome.NobodyWaits(),
                new Outcome.Executed("probe")));
        outcomes.add(new Outcome.RetentionSet(30));
        outcomes.add(new Outcome.Changed(RESERVATION));
        outcomes.add(new Outcome.Imported(3, 4));
        outcomes.add(new Outcome.ReservedSeveral(List.of(RESERVATION, RESERVATION)));
        outcomes.addAll(Refusals.ALL);
        return outcomes;
    }

    @Test
    void examplesCoverEveryOutcomeType() {
        assertThat(Outcome.class.getPermittedSubclasses())
                .allSatisfy(kind ->
                        assertThat(outcomes()).extracting(Object::getClass).contains(kind));
    }

    @Test
    void answersSurviveARoundTrip() {
        for (Outcome outcome : outcomes()) {
            var answer = new CommandAnswer(outcome, new LogPosition(3, 17));
            var travelled = new Answer.Encoded(answer.encoded());
            assertThat(CommandAnswer.of(travelled)).isEqualTo(answer);
            assertThat(CommandAnswer.of(travelled).outcome()).isEqualTo(outcome);
            assertThat(CommandAnswer.of(answer)).isSameAs(answer);
        }
    }

    @Test
    void invalidBytesAreReportedAsCorruption() {
        for (byte[] bytes : List.of(new byte[0], new byte[] {1, 2, 3})) {
            assertThatThrownBy(() -> CommandAnswer.of(new Answer.Encoded(bytes)).outcome())
                    .isInstanceOf(CorruptDataException.class);
        }
    }
}
