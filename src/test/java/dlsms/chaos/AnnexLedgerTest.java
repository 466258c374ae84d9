package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dlsms.chaos.AnnexLedger.Fact;
import dlsms.wire.v1.Guest;
import dlsms.wire.v1.Party;
import dlsms.wire.v1.ReportPassageResponse.Effect;
import dlsms.wire.v1.Reservation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that the presence and room checker detects each kind of wrong final state. */
class AnnexLedgerTest {
    private static final Reservation DESK = checkedIn(1, "gate");
    private static final Reservation ROOM = checkedIn(2, "code").toBuilder()
            .setParty(Party.newBuilder()
                    .setApproved(true)
                    .addGuests(Guest.newBuilder().setAnswer(Guest.Answer.CONFIRMED))
                    .addGuests(Guest.newBuilder().setAnswer(Guest.Answer.DECLINED)))
            .build();

    private final AnnexLedger receipts = new AnnexLedger();

    AnnexLedgerTest() {
        receipts.acknowledged(Fact.GATE, DESK.getId());
        List.of(Fact.CODE, Fact.CONFIRMED, Fact.DECLINED, Fact.APPROVED)
                .forEach(fact -> receipts.acknowledged(fact, ROOM.getId()));
        receipts.recordRepeatedPassage(Effect.OUTDATED);
    }

    @Test
    void nodesWithAllAcknowledgedWritesPass() {
        assertThat(checkSecondNode(DESK, ROOM)).isEmpty();
    }

    @Test
    void lostReservationIsDetected() {
        assertThat(checkSecondNode(ROOM)).containsExactly("n2 has lost GATE of reservation 1");
    }

    @Test
    void lostGuestAnswersAndApprovalsAreDetected() {
        assertThat(checkSecondNode(DESK, ROOM.toBuilder().clearParty().build()))
                .containsExactly(
                        "n2 has lost CONFIRMED of reservation 2",
                        "n2 has lost DECLINED of reservation 2",
                        "n2 has lost APPROVED of reservation 2");
    }

    @Test
    void lostProofOfPresenceIsDetected() {
        assertThat(checkSecondNode(DESK, ROOM.toBuilder().clearProof().build()))
                .contains("n2 has lost CODE of reservation 2");
    }

    @Test
    void checkInWithoutProofIsDetectedEvenIfUnacknowledged() {
        assertThat(checkSecondNode(DESK, ROOM, checkedIn(3, "")))
                .containsExactly("n2 has reservation 3 checked in without a proof");
    }

    @Test
    void duplicateGateEventThatTakesEffectIsDetected() {
        receipts.recordRepeatedPassage(Effect.CHECKED_IN);

        assertThat(checkSecondNode(DESK, ROOM)).containsExactly("a repeated passage was answered CHECKED_IN");
    }

    @Test
    void runWithoutAcknowledgedWritesFails() {
        assertThat(new AnnexLedger().check(new TreeMap<>()))
                .contains("nothing of the kind APPROVED was acknowledged", "no repeated passage was answered OUTDATED")
                .hasSize(Fact.values().length + 1);
    }

    private List<String> checkSecondNode(Reservation... held) {
        return receipts.check(new TreeMap<>(Map.of("n1", List.of(DESK, ROOM), "n2", List.of(held))));
    }

    private static Reservation checkedIn(int id, String proof) {
        return Reservation.newBuilder()
                .setId(id)
                .setCheckInTime(Timestamp.newBuilder().setSeconds(1))
                .setProof(proof)
                .build();
    }
}
