package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.ROOM;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.value.Level;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import org.junit.jupiter.api.Test;

/** Checks the emails that say what has become of a request. The clock starts at 08:00. */
class RequestMessagesTest {

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);
    private final Student ann = campus.ann;

    @Test
    void lostFeatureHasTheNameThatThePagesUse() {
        campus.changes(DESK, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        ann.waitsFor(DESK);

        campus.changes(DESK, SeatChanges.unequipped(SeatFeature.ACCESSIBLE));

        assertThat(mailbox.text(ann, Kind.WAIT_SEAT_CHANGED)).contains("no longer apply: Step-free.");
    }

    @Test
    void smallerRoomIsExplained() {
        ann.waitsFor(ROOM);

        campus.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 4));

        assertThat(mailbox.text(ann, Kind.WAIT_SEAT_CHANGED)).contains("It now takes fewer people.");
    }

    @Test
    void closureSaysHowLongItLasts() {
        ann.waitsFor(DESK);
        campus.ben.waitsFor(ROOM);

        campus.changes(DESK, Library.maintenance(true));
        campus.changes(ROOM, SeatChanges.closed(campus.from("14:00", "16:00"), ""));

        assertThat(mailbox.text(ann, Kind.WAIT_SEAT_CLOSED)).contains("until further notice");
        assertThat(mailbox.text(campus.ben, Kind.WAIT_SEAT_CLOSED)).contains("14:00 – 16:00");
    }

    @Test
    void endOfAWaitIsMailedOnlyAtALevelThatKnowsTheKind() {
        assertThat(waitInVain(campus, mailbox)).isEqualTo(1);

        var old = new Campus(Level.OLDEST);
        assertThat(waitInVain(old, new Mailbox(old))).isZero();
    }

    private static int waitInVain(Campus campus, Mailbox mailbox) {
        campus.ann.waitsFor(DESK, campus.from("14:00", "16:00"));
        campus.waitsUntil("16:00");
        return mailbox.of(campus.ann, Kind.WAIT_EXPIRED).size();
    }
}
