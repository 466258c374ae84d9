package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.User;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.ActionLink.Action;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ActionLinksTest {

    private static final Instant NOON = Instant.parse("2026-02-03T12:00:00Z");
    private static final Instant TWO = NOON.plus(Duration.ofHours(2));
    private static final User ANN = user(1);
    private static final User BEN = user(2);

    private final ActionLinks links = links("secret");

    private static ActionLinks links(String secret) {
        return new ActionLinks(() -> secret.getBytes(StandardCharsets.UTF_8));
    }

    private static User user(int id) {
        return new User(new UserId(id), "s" + id, "", "", Role.STUDENT, Instant.EPOCH, AccountDetails.NEW);
    }

    private static PersonalNotice notice(PersonalNotice.Kind kind) {
        var reservation = new Reservation(
                new ReservationId(7),
                ANN.id(),
                new SeatId(3),
                new Slot(NOON, TWO),
                Reservation.Status.CONFIRMED,
                NOON,
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT);
        return new PersonalNotice(
                new NoticeId(1, 1),
                ANN.id(),
                kind,
                NOON,
                kind == PersonalNotice.Kind.SEAT_FREE ? Optional.empty() : Optional.of(reservation),
                Optional.of(new SeatId(3)),
                Optional.empty(),
                kind == PersonalNotice.Kind.SEAT_FREE ? Optional.of(NOON.minusSeconds(60)) : Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty());
    }

    private String text(ActionLink link) {
        String path = links.path(link, ANN);
        assertThat(path).startsWith("/do/");
        return path.substring("/do/".length());
    }

    private String checkIn() {
        return text(
                ActionLinks.linksFor(notice(PersonalNotice.Kind.CHECK_IN_SOON)).getFirst());
    }

    private static List<Action> actions(PersonalNotice.Kind kind) {
        return ActionLinks.linksFor(notice(kind)).stream()
                .map(ActionLink::action)
                .toList();
    }

    @Test
    void eachNoticeKindHasItsOwnActionLinks() {
        assertThat(actions(PersonalNotice.Kind.SEAT_FREE)).containsExactly(Action.TAKE_SEAT, Action.LEAVE_WAITLIST);
        assertThat(actions(PersonalNotice.Kind.CHECK_IN_SOON)).containsExactly(Action.CHECK_IN, Action.GIVE_BACK);
        assertThat(actions(PersonalNotice.Kind.ENDS_SOON)).containsExactly(Action.STAY_LONGER);
        assertThat(actions(PersonalNotice.Kind.MEETING_MOVED))
                .containsExactly(Action.ACCEPT_INVITATION, Action.DECLINE_INVITATION);
        assertThat(actions(PersonalNotice.Kind.CANCELLED)).isEmpty();
    }

    @Test
    void linkSurvivesARoundTripAndIsValid() {
        for (PersonalNotice.Kind kind : PersonalNotice.Kind.values()) {
            for (ActionLink link : ActionLinks.linksFor(notice(kind))) {
                assertThat(ActionLinks.parse(text(link))).contains(link);
                assertThat(links.isValid(text(link), ANN, NOON)).isTrue();
            }
        }
    }

    @Test
    void linkIsValidOnlyForItsUserAndCluster() {
        assertThat(links.isValid(checkIn(), BEN, NOON)).isFalse();
        String asBen = checkIn().replaceFirst("c1-", "c2-");
        assertThat(ActionLinks.parse(asBen).orElseThrow().user()).isEqualTo(BEN.id());
        assertThat(links.isValid(asBen, BEN, NOON)).isFalse();
        assertThat(links("another cluster's").isValid(checkIn(), ANN, NOON)).isFalse();
    }

    @Test
    void linkIsValidOnlyForItsActionAndTarget() {
        assertThat(links.isValid(checkIn().replaceFirst("c", "g"), ANN, NOON)).isFalse();
        assertThat(links.isValid(checkIn().replaceFirst("-7-", "-8-"), ANN, NOON))
                .isFalse();
    }

    @Test
    void linkExpiresADayAfterTheReservationEnds() {
        Instant end = TWO.plus(Duration.ofDays(1));
        assertThat(links.isValid(checkIn(), ANN, end.minusMillis(1))).isTrue();
        assertThat(links.isValid(checkIn(), ANN, end)).isFalse();
    }

    @Test
    void linkExpiresWhenItsUserSignsOutEverywhere() {
        User later = ANN.with(ANN.details().withSignOutAt(NOON));
        assertThat(links.isValid(checkIn(), later, NOON)).isFalse();
    }

    @Test
    void malformedLinksAreInvalid() {
        for (String text : List.of(
                "",
                "c1",
                checkIn() + "0",
                checkIn().toUpperCase(java.util.Locale.ROOT),
                checkIn().replaceFirst("c1", "c9999999999"),
                checkIn().replaceFirst("c", "x"))) {
            assertThat(ActionLinks.parse(text)).as(text).isEmpty();
            assertThat(links.isValid(text, ANN, NOON)).as(text).isFalse();
        }
    }
}
