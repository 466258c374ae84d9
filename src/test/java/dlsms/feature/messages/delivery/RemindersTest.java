package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.NextStep;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.LibraryRules;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the reminders of a user who also has the next reservation of a desk. The clock starts at 08:00. */
class RemindersTest {

    @Test
    void reminderAsksForNoCheckInThatWillCarryOver() {
        var campus = new Campus();
        accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));

        assertThat(remindersAt(campus, "09:45"))
                .singleElement()
                .matches(each -> stepOf(campus, each) == NextStep.Kind.CARRIED_OVER);
        assertThat(remindersAt(campus, "10:00")).isEmpty();
    }

    @Test
    void userWhoNeedsAProofIsRemindedEvenAfterReservingAtShortNotice() {
        var campus = new Campus();
        accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        campus.sets("{presence: 'code'}");
        campus.waitsUntil("09:50");
        accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));

        PersonalNotice reminder = remindersAt(campus, "10:00").getFirst();

        assertThat(stepOf(campus, reminder)).isEqualTo(NextStep.Kind.CHECK_IN);
        assertThat(MessageFactory.expiresAt(reminder)).isEqualTo(campus.at("10:15"));
        assertThat(remindersAt(campus, "10:01")).isEmpty();
    }

    private static NextStep.Kind stepOf(Campus campus, PersonalNotice reminder) {
        return LibraryRules.nextStep(
                        campus.library.state, reminder.reservation().orElseThrow())
                .kind();
    }

    private static List<PersonalNotice> remindersAt(Campus campus, String time) {
        campus.waitsUntil(time);
        var lastMinute = new Slot(campus.at(time).minusSeconds(60), campus.at(time));
        return Reminders.findDue(campus.library.state.timetable(), lastMinute, new NoticeId(1, 1))
                .map(IdentifiedNotice::notice)
                .filter(notice -> !OutdatedNotices.isOutdatedWhenQueued(campus.library.state, notice))
                .filter(notice -> notice.kind() == PersonalNotice.Kind.CHECK_IN_SOON)
                .toList();
    }
}
