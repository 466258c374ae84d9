package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.Offer;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks that the night doesn't use up offers. The first day is 2 March 2026. */
class OffersAtNightTest {

    private Campus campus = new Campus();

    /** Ben and then Cem wait for Ann's desk of 3 March, which she cancels at the given time. */
    private Slot cancelledAt(String time, String start) {
        Slot slot = campus.from("2026-03-03 " + start, "14:00");
        var anns = accepted(campus.ann.reserves(DESK, slot));
        campus.ben.waitsFor(DESK, slot);
        campus.cem.waitsFor(DESK, slot);
        campus.ticksUntil(time);
        campus.ann.cancels(anns);
        return slot;
    }

    private WaitlistEntry entryOf(Student student) {
        return campus.library.state.waitlistOf(student.id()).getFirst();
    }

    private Offer offerOf(Student student) {
        return entryOf(student).offer().orElseThrow();
    }

    @Test
    void offerMadeAtNightIsHeldUntilTheMorning() {
        campus.sets("{hold_minutes: 10}");
        Slot slot = cancelledAt("23:40", "10:00");

        assertThat(offerOf(campus.ben))
                .isEqualTo(new Offer(DESK, slot, campus.at("2026-03-03 08:10"), Offer.Kind.HELD));
        campus.ticksUntil("2026-03-03 08:10");
        assertThat(entryOf(campus.ben).isQueued()).isFalse();
        assertThat(offerOf(campus.cem)).isEqualTo(new Offer(DESK, slot, campus.at("08:20"), Offer.Kind.HELD));
    }

    @Test
    void offerWithoutARuleIsPassedOnOnlyInTheMorning() {
        cancelledAt("23:40", "10:00");

        campus.ticksUntil("2026-03-03 08:14");
        assertThat(campus.cem.offeredSeats()).isEmpty();
        campus.ticksUntil("08:15");
        assertThat(campus.cem.offeredSeats()).containsExactly(DESK);
    }

    @Test
    void ruleThatIsSetDuringTheNightAppliesOnlyToNewOffers() {
        cancelledAt("23:40", "10:00");
        campus.sets("{offer_minutes: 0}");

        campus.ticksUntil("2026-03-03 08:15");

        assertThat(campus.cem.offeredSeats()).containsExactly(DESK);
    }

    @Test
    void offerEndsWithItsTimeAndThenKeepsTheEntry() {
        campus.sets("{offer_minutes: 120}");
        var anns = accepted(campus.ann.reserves(DESK, campus.from("08:00", "09:00")));
        campus.ben.waitsFor(DESK);
        campus.ann.cancels(anns);

        assertThat(offerOf(campus.ben).until()).isEqualTo(campus.at("09:00"));
        campus.ticksUntil("10:00");
        assertThat(entryOf(campus.ben).notified()).isEmpty();
    }

    @Test
    void seatWhoseHoldLastsToTheEndOfItsTimeIsOfferedForALongerPeriod() {
        campus.sets("{hold_minutes: 30}");
        accepted(campus.ann.sitsDown(DESK, campus.at("09:45")));
        campus.ben.waitsFor(DESK, campus.from("09:00", "10:00"));
        campus.cem.waitsFor(DESK, campus.from("09:00", "12:00"));

        campus.ticksUntil("10:00");

        assertThat(campus.cem.offeredSeats()).containsExactly(DESK);
    }

    @Test
    void offerThatTheRulesEndAtNightUsesUpNoEntry() {
        campus.sets("{offer_minutes: 10, reserve_before_minutes: 420}");
        cancelledAt("23:40", "10:00");

        campus.ticksUntil("2026-03-03 03:01");

        assertThat(entryOf(campus.ben).offer()).isEmpty();
        assertThat(entryOf(campus.ben).isQueued()).isTrue();
    }

    @Test
    void offerThatAnOutageInterruptsUntilTheNightLastsUntilTheMorning() {
        campus.sets("{hold_minutes: 10}");
        cancelledAt("20:00", "10:00");

        campus.library.outage(Duration.ofHours(8));
        campus.ticksUntil("2026-03-03 08:00");

        assertThat(offerOf(campus.ben).until()).isEqualTo(campus.at("08:15"));
    }

    @Test
    void entryKeepsItsPositionIfAnOutageOutlastsTheOfferedPeriod() {
        campus.sets("{hold_minutes: 10}");
        campus.waitsUntil("10:00");
        var anns = accepted(campus.ann.reserves(DESK, campus.from("10:00", "14:00")));
        campus.ben.waitsFor(DESK);
        campus.ann.cancels(anns);
        assertThat(offerOf(campus.ben).keepsPosition()).isFalse();

        campus.library.outage(Duration.ofHours(30));
        campus.library.tick();

        assertThat(campus.library.events.stream().flatMap(event -> event.recordChange().stream()))
                .filteredOn(changed -> changed.cause() == Cause.OFFER_OVER)
                .singleElement()
                .matches(changed -> ((WaitlistEntry) changed.record()).isQueued());
    }

    @Test
    void guestsCanConfirmInTheMorningAfterAnOutageThatEndsAtNight() {
        campus.sets("{people_min: 2, confirmations_min: 1, confirm_minutes: 60}");
        campus.waitsUntil("20:00");
        var room = accepted(campus.ann.reserves(Campus.ROOM, campus.from("2026-03-03 10:00", "12:00"), campus.ben));

        campus.library.outage(Duration.ofHours(8));
        campus.ticksUntil("2026-03-03 08:00");

        assertThat(campus.library
                        .state
                        .reservation(room.id())
                        .orElseThrow()
                        .party()
                        .confirmBy())
                .contains(campus.at("08:15"));
    }

    @Test
    void timeThatIsLeftInTheEveningCounts() {
        campus.sets("{offer_minutes: 30}");
        cancelledAt("21:50", "10:00");

        assertThat(offerOf(campus.ben).until()).isEqualTo(campus.at("2026-03-03 08:20"));
    }

    @Test
    void longOfferWithAnHourOfDaytimeIsNotProlonged() {
        campus.sets("{offer_minutes: 240}");
        cancelledAt("20:00", "10:00");

        assertThat(offerOf(campus.ben).until()).isEqualTo(campus.at("2026-03-03 00:00"));
    }

    @Test
    void earlySeatReachesEverybodyOnceAndUsesUpNoEntry() {
        campus.sets("{hold_minutes: 10}");
        Slot slot = cancelledAt("23:40", "08:00");
        assertThat(offerOf(campus.ben).until()).isEqualTo(campus.at("2026-03-03 07:00"));

        campus.ticksUntil("2026-03-03 07:55");

        assertThat(campus.library.notifiedEntries()).hasSize(2);
        assertThat(campus.causes()).doesNotContain(Cause.OFFER_OVER, Cause.OFFER_WITHDRAWN);
        accepted(campus.cem.reserves(DESK, slot));
        assertThat(entryOf(campus.ben).notified()).isEmpty();
    }

    @Test
    void previousLevelIgnoresTheNight() {
        campus = new Campus(Level.SIX);
        campus.sets("{hold_minutes: 10}");
        cancelledAt("23:40", "10:00");

        assertThat(offerOf(campus.ben).until()).isEqualTo(campus.at("23:50"));
    }
}
