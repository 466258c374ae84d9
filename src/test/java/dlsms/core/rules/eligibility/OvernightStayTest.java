package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.OTHER_TABLE;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import org.junit.jupiter.api.Test;

/** Checks the changes of a stay that lasts from Monday into a Tuesday with other rules. */
class OvernightStayTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;

    @Test
    void moveAfterMidnightDoesNotGainTheNewDaysLength() {
        campus.sets("{minutes_max: 120}");
        onTuesdays("minutes_max: 480");
        Reservation moved = accepted(ann.moves(sitsUntil("01:00"), OTHER_TABLE));

        refused(Refusal.LONGER_THAN_ALLOWED, ann.changesEnd(moved, campus.at("07:00")));
    }

    @Test
    void newDaysLengthDoesNotPreventAMove() {
        campus.sets("{minutes_max: 480}");
        onTuesdays("minutes_max: 120");

        accepted(ann.moves(sitsUntil("05:00"), OTHER_TABLE));
    }

    @Test
    void cancellationDoesNotRefundTimeUsedUnderTheNewDaysQuota() {
        onTuesdays("day_minutes_max: 240");
        Reservation stay = sitsUntil("04:00");
        campus.waitsUntil("03:55");
        accepted(ann.cancels(stay));

        refused(Refusal.DAY_TOO_LONG, ann.reserves(TABLE, campus.from("04:00", "08:00")));
    }

    @Test
    void extensionNeedsTheNewDaysConfirmations() {
        onTuesdays("confirmations_min: 1");
        Reservation room = accepted(ann.reserves(Campus.ROOM, campus.from("22:00", "23:00"), campus.ben));
        refused(Refusal.NOT_CONFIRMED_YET, ann.changesEnd(room, campus.at("2026-03-03 06:00")));

        accepted(campus.ben.confirms(room));

        accepted(ann.changesEnd(room, campus.at("2026-03-03 06:00")));
    }

    @Test
    void moveIntoARoomNeedsTheNewDaysApproval() {
        campus.sets("{branch: 'Main', area: 'Rooms', weekdays: ['TUESDAY'], approval_hours: 4}");
        Reservation desk = accepted(ann.reserves(TABLE, campus.from("23:00", "02:00")));

        assertThat(accepted(ann.moves(desk, Campus.ROOM)).awaitsApproval()).isTrue();
    }

    @Test
    void roomThatTheNewDayNeedsApprovalForIsNotReplaced() {
        onTuesdays("approval_hours: 24");
        Reservation room = accepted(ann.reserves(Campus.ROOM, campus.from("23:00", "02:00")));
        campus.decides(room, true);
        campus.waitsUntil("23:00");

        assertThat(accepted(ann.reports(room)).seat()).isEqualTo(Campus.ROOM);
    }

    private void onTuesdays(String rule) {
        campus.sets("{weekdays: ['TUESDAY'], " + rule + "}");
    }

    /** Sits down at 23:00, and waits until after midnight. */
    private Reservation sitsUntil(String end) {
        campus.waitsUntil("23:00");
        Reservation stay = accepted(ann.sitsDown(TABLE, campus.at("2026-03-03 " + end)));
        campus.waitsUntil("2026-03-03 00:10");
        return stay;
    }
}
