package dlsms.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Reservation.Status;
import dlsms.core.rules.Library;
import dlsms.core.rules.Refusals;
import java.util.Arrays;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RefusalTest {

    /** Clients of the original system match on these texts. */
    @Test
    void refusalMessagesMatchTheOriginalSystem() {
        var texts = new TreeMap<String, Outcome.Rejected>();
        texts.put("Student ID already exists", Refusal.STUDENT_ID_TAKEN.rejected());
        texts.put("Seat not found", Refusal.SEAT_UNKNOWN.rejected());
        texts.put("Reservation not found", Refusal.RESERVATION_UNKNOWN.rejected());
        texts.put("Waitlist entry not found", Refusal.WAITLIST_ENTRY_UNKNOWN.rejected());
        texts.put(
                "Time slot conflict: seat already reserved for this time period",
                Refusal.SEAT_TAKEN.rejected(Library.hours(1, 2)));
        texts.put("Cannot check in: reservation status is NO_SHOW", Refusal.CANNOT_CHECK_IN.rejected(Status.NO_SHOW));
        texts.put("Cannot check in before reservation start time", Refusal.TOO_EARLY_TO_CHECK_IN.rejected());
        texts.put("Cannot check in after reservation end time", Refusal.TOO_LATE_TO_CHECK_IN.rejected());
        texts.put("Cannot cancel: reservation status is COMPLETED", Refusal.CANNOT_CANCEL.rejected(Status.COMPLETED));
        texts.put("Either seat_id or branch must be provided", Refusal.SEAT_OR_BRANCH_NEEDED.rejected());

        texts.forEach((text, rejected) -> assertThat(rejected.text()).isEqualTo(text));
    }

    @Test
    void refusalMessagesIncludeTheLimit() {
        assertThat(Refusal.TOO_LONG.rejected(24).text()).contains("24 hours");
        assertThat(Refusal.TOO_FAR_AHEAD.rejected(366).text()).contains("366 days");
        assertThat(Refusal.limitReached("usersMax", 7).text()).contains("usersMax", "7");
        assertThat(Refusal.ALREADY_OVER.rejected().text()).contains("already over");
    }

    @Test
    void refusalMessagesAreUniqueAndFullyFormatted() {
        assertThat(Refusals.ALL.stream().map(Outcome.Rejected::text))
                .doesNotHaveDuplicates()
                .noneMatch(String::isBlank)
                .noneMatch(text -> text.contains("%s"));
        assertThat(Arrays.stream(Status.values())
                        .map(Refusal.CANNOT_CANCEL::rejected)
                        .map(Outcome.Rejected::text))
                .doesNotHaveDuplicates();
    }
}
