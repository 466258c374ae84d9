package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.OTHER_TABLE;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import dlsms.core.rules.seating.ReportLimits;
import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that the next holders of a seat learn that it was reported as broken. The clock starts at 08:00. */
class BrokenSeatMessagesTest {

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;
    private final Slot afternoon = campus.from("14:00", "16:00");

    @Test
    void nextHolderIsWarnedAndKeepsTheSeatUntilHeChangesIt() {
        Reservation his = accepted(ben.reserves(TABLE, afternoon));

        reportsBroken(ann, TABLE);

        assertThat(mailbox.text(ben, Kind.REPORTED_BROKEN))
                .contains("was reported as broken", "14:00", "change or cancel")
                .doesNotContain(
                        "Loose socket",
                        campus.library.state.user(ann.id()).orElseThrow().name());
        assertThat(mailbox.of(ann, Kind.REPORTED_BROKEN)).isEmpty();
        assertThat(campus.open(ben)).containsExactly(his);
        accepted(ben.moves(his, OTHER_TABLE));
    }

    @Test
    void guestsAreWarnedToo() {
        accepted(ben.reserves(ROOM, afternoon, cem));

        accepted(ann.does(broken(accepted(ann.reservesFor(3, ROOM, campus.from("08:00", "10:00"))))));

        assertThat(mailbox.of(ben, Kind.REPORTED_BROKEN)).hasSize(1);
        assertThat(mailbox.of(cem, Kind.REPORTED_BROKEN)).hasSize(1);
    }

    @Test
    void fiftyDatesShareOneEmail() {
        ben.reservesSeveral(
                TABLE,
                IntStream.range(0, 50)
                        .mapToObj(LocalDate.parse("2026-03-03")::plusDays)
                        .map(day -> campus.from(day + " 10:00", "12:00"))
                        .toArray(Slot[]::new));
        mailbox.emails.clear();

        reportsBroken(ann, TABLE);

        assertThat(mailbox.emails)
                .filteredOn(email -> email.recipient().id().equals(ben.id()))
                .singleElement()
                .satisfies(email -> assertThat(email.dates()).hasSize(50));
    }

    @Test
    void onlyTheFirstReportOfABrokenSeatWarns() {
        accepted(ben.reserves(TABLE, afternoon));
        accepted(cem.checksOut(accepted(cem.reports(accepted(cem.sitsDown(TABLE, campus.at("10:00")))))));
        assertThat(mailbox.of(ben, Kind.REPORTED_BROKEN)).isEmpty();

        reportsBroken(ann, TABLE);
        reportsBroken(cem, TABLE);

        assertThat(mailbox.of(ben, Kind.REPORTED_BROKEN)).hasSize(1);
    }

    @Test
    void waitingWarningIsDroppedWhenStaffEndTheReport() {
        accepted(ben.reserves(TABLE, afternoon));
        mailbox.hold();
        reportsBroken(ann, TABLE);
        assertThat(campus.library.state.messages().queuedFor(ben.id())).hasSize(1);

        campus.library.does(new LibraryCommand.EndSeatReport(TABLE, false));
        mailbox.sendQueued(Integer.MAX_VALUE);

        assertThat(mailbox.of(ben, Kind.REPORTED_BROKEN)).isEmpty();
    }

    @Test
    void undoneReportThatWarnedSomebodyStillCounts() {
        accepted(ben.reserves(TABLE, afternoon));
        Reservation hers = accepted(ann.sitsDown(TABLE, campus.at("10:00")));
        for (int count = 0; count < ReportLimits.REPORTS_MAX; count++) {
            accepted(ann.does(broken(hers)));
            hers = accepted(ann.undoes(hers));
        }

        refused(Refusal.TOO_MANY_REPORTS, ann.does(broken(hers)));
    }

    @Test
    void nobodyIsWarnedDuringAnUpgrade() {
        var old = new Campus(Level.SIX);
        accepted(old.ben.reserves(TABLE, afternoon));

        accepted(old.ann.does(broken(accepted(old.ann.sitsDown(TABLE, old.at("10:00"))))));

        assertThat(old.library.events.stream()
                        .flatMap(event -> event.recordChange().stream())
                        .map(changed -> changed.cause()))
                .contains(Cause.SEAT_REPORTED)
                .doesNotContain(Cause.REPORTED_BROKEN);
    }

    private void reportsBroken(Student student, SeatId seat) {
        accepted(student.does(broken(accepted(student.sitsDown(seat, campus.at("10:00"))))));
    }

    private static LibraryCommand broken(Reservation own) {
        return new LibraryCommand.ReportProblem(own.id(), SeatProblem.Kind.BROKEN, "Loose socket", Optional.empty());
    }
}
