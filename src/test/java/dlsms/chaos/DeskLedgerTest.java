package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.chaos.DeskLedger.Item;
import dlsms.chaos.DeskLedger.Step;
import dlsms.wire.v1.Loan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the checker of the waitlist, moves and loans detects each kind of wrong final state. */
class DeskLedgerTest {
    private static final Span HOUR = new Span(0, 3_600);
    private static final Item MOVED = new Item.Reserved(1, "ann", 7, HOUR);
    private static final Item WAITING = new Item.Waiting(1, "bob", HOUR, false);
    private static final Item LENT = new Item.Lent(1, "cem", 3, "2027-04-01", Loan.KeyState.RETURNED);

    private final DeskLedger ledger = new DeskLedger();

    DeskLedgerTest() {
        Stream.of(Step.values()).forEach(ledger::count);
        Stream.of(MOVED, WAITING, LENT).forEach(ledger::expect);
    }

    @Test
    void nodesWithExactlyTheAcknowledgedRecordsPass() {
        assertThat(checkSecondNode(LENT, WAITING, MOVED)).isEmpty();
    }

    @Test
    void lostRecordIsDetected() {
        assertThat(checkSecondNode(MOVED, WAITING)).containsExactly("n2 has lost " + LENT);
    }

    @Test
    void lockerLentTwiceIsDetected() {
        var again = new Item.Lent(2, "dora", 3, "2027-04-01", Loan.KeyState.NOT_GIVEN);

        assertThat(checkSecondNode(MOVED, WAITING, LENT, again))
                .containsExactly("n2 has " + again + ", which no acknowledged write explains");
    }

    @Test
    void offerToTheWrongUserIsDetected() {
        assertThat(checkSecondNode(MOVED, new Item.Waiting(1, "bob", HOUR, true), LENT))
                .contains("n2 has lost " + WAITING);
    }

    @Test
    void failedClientFailsTheRun() {
        ledger.fail("both have won");

        assertThat(checkSecondNode(MOVED, WAITING, LENT)).containsExactly("both have won");
    }

    @Test
    void runWithoutStepsFails() {
        assertThat(new DeskLedger().check(new TreeMap<>())).hasSize(Step.values().length);
    }

    private List<String> checkSecondNode(Item... held) {
        return ledger.check(new TreeMap<>(Map.of("n1", List.of(MOVED, WAITING, LENT), "n2", List.of(held))));
    }
}
