package dlsms.feature.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that no group's figures describe fewer than five people, not even after subtraction from the total. */
class SmallGroupsTest {

    /**
     * @param people one character for each person with a no-show: their group, or a dash for none
     * @param listed each listed group with its no-shows
     */
    @ParameterizedTest
    @CsvSource({
        "aaaaaabbbbb, a6 b5",
        "aaaaaaab-----, a7 -6",
        "aaaaaabbbccc, -6 a6",
        "aaaaaaabbbbbc, a7 -6",
        "aaaaaaabbbbb-, a7 -6",
        "aaaaab, -6",
        "a, -1"
    })
    void smallGroupsAreMerged(String people, String listed) {
        var attendance = new Attendance();
        for (int user = 1; user <= people.length(); user++) {
            attendance.add(noShow(user), people.substring(user - 1, user).replace("-", ""));
        }

        assertThat(attendance.countsByGroup())
                .extracting(group -> (group.name().isEmpty() ? "-" : group.name())
                        + group.counts().noShows())
                .containsExactly(listed.split(" "));
    }

    private static Reservation noShow(int user) {
        return new Reservation(
                new ReservationId(user),
                new UserId(user),
                new SeatId(user),
                Library.hours(10, 12),
                Reservation.Status.NO_SHOW,
                Library.MORNING,
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT);
    }
}
