package dlsms.feature.loans;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.WebNode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/**
 * A scenario that takes four students through an allocation and a direct loan, for tests of the resulting messages and
 * records.
 */
public final class LoanScenario {

    public static final int CHARLIE = 3;
    public static final int DIANA = 4;

    public final AllocationFixture term;
    private final WebNode node;
    private final Runnable afterStep;
    private final List<Integer> lockers;
    private final String allocation;

    /**
     * Announces the allocation of L01 and L02.
     *
     * @param afterStep runs between the steps
     */
    public LoanScenario(WebNode node, Runnable afterStep) {
        this.node = node;
        this.afterStep = afterStep;
        term = new AllocationFixture(node);
        lockers = term.lockers("L01-L03");
        allocation = term.announce(lockers.subList(0, 2));
    }

    /** All four students apply, Alice changes her preferences, and Diana withdraws after the list is frozen. */
    public void untilFrozen() {
        Stream.of(ALICE, BOB, CHARLIE, DIANA)
                .forEach(student -> term.apply(student, allocation, lockers.subList(0, 2)));
        afterStep.run();
        by(ALICE, allocation + ":apply", "{'wishes':[%d],'any_other':true}".formatted(lockers.getFirst()));
        later(Duration.ofDays(1));
        by(DIANA, allocation + ":withdraw", "{}");
    }

    /**
     * Runs the draw. Alice's offer expires, and Bob moves up to her locker, which then breaks. Staff remove Charlie's
     * ticket, and Bob gets Charlie's locker.
     */
    public void drawAndMoveUp() {
        term.draw(allocation, term.numberFor(ALICE, BOB, CHARLIE, DIANA));
        afterStep.run();
        by(BOB, allocation + ":accept", "{}");
        later(Duration.ofHours(72));
        String first = loan(BOB);
        staff(first + ":handOver", "{'key':'K1'}");
        staff("/v1/loanPlaces/" + lockers.getFirst() + ":setOutOfOrder", "{'out_of_order':true,'reason':'Flooded'}");
        staff(allocation + ":removeTicket", "{'ticket':'%s','reason':'Not enrolled'}".formatted(ticket(CHARLIE)));
        staff(first + ":takeBack", "{}");
        by(BOB, allocation + ":accept", "{'keep':true}");
        by(BOB, loan(BOB) + ":end", "{}");
    }

    /** Diana borrows L03, extends the loan, and loses the key. */
    public void lendDirectly() {
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
        staff(
                "/v1/loans",
                "{'place_id':%d,'user':'%d','first_day':'%s','last_day':'%s','extension_days':5}"
                        .formatted(lockers.getLast(), DIANA, today, today.plusDays(20)));
        staff(loan(DIANA) + ":handOver", "{'key':'K3'}");
        later(Duration.ofDays(9));
        by(DIANA, loan(DIANA) + ":extend", "{}");
        later(Duration.ofDays(20));
        staff(loan(DIANA) + ":takeBack", "{'lost':true}");
    }

    public String ticket(int student) {
        return term.application(student).get("ticket").getAsString();
    }

    private String loan(int student) {
        return "/v1/loans/" + term.loan(student).get("id");
    }

    private void by(int student, String path, String body) {
        assertThat(term.by(student, path, body).keySet()).as(path).doesNotContain("reason");
        afterStep.run();
    }

    private void staff(String path, String body) {
        term.staff(path, body);
        afterStep.run();
    }

    private void later(Duration time) {
        term.later(time);
        afterStep.run();
    }
}
