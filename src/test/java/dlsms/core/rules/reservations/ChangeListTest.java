package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.DOCTORAL_DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.OTHER_TABLE;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static dlsms.core.rules.Changes.andCheckIn;
import static dlsms.core.rules.Changes.cancel;
import static dlsms.core.rules.Changes.toEnd;
import static dlsms.core.rules.Changes.toPeriod;
import static dlsms.core.rules.Changes.toSeat;
import static dlsms.core.rules.Changes.toSimilarSeat;
import static dlsms.core.rules.Changes.withdrawNoShow;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Penalties;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.Scope;
import dlsms.core.model.command.ChangeListPreview;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.ChangeReservations.Change;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StaffRole;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Changes;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChangeListTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;
    private final Slot morning = campus.from("09:00", "12:00");
    private final Slot afternoon = campus.from("13:00", "16:00");

    private ChangeListPreview preview(Change... changes) {
        return library.previews(Library.STAFF, List.of(changes));
    }

    private Outcome apply(ChangeListPreview preview) {
        return library.does(new ChangeReservations(
                preview.items().stream().map(ChangeListPreview.Item::change).toList(), preview.token()));
    }

    private List<Reservation> staffMake(Change... changes) {
        return results(library.does(list(changes)));
    }

    private static ChangeReservations list(Change... changes) {
        return new ChangeReservations(List.of(changes));
    }

    private static List<Reservation> results(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.ReservedSeveral.class);
        return ((Outcome.ReservedSeveral) outcome).reservations();
    }

    private static List<String> verdicts(ChangeListPreview preview) {
        return preview.items().stream()
                .map(item -> item instanceof ChangeListPreview.Refused refused
                        ? refused.refusal().refusal().name()
                        : "allowed")
                .toList();
    }

    @Test
    void severalSeatsGoThroughABreakACheckOutAndItsUndoTogether() {
        campus.sets("{away_minutes: 30}");
        List<Reservation> seats =
                List.of(accepted(ann.reserves(DESK, morning)), accepted(ben.reserves(OTHER_DESK, morning)));
        campus.waitsUntil("09:00");

        assertThat(staffChangeAll(seats, id -> new ChangeReservations.CheckIn(id, Optional.empty())))
                .extracting(Reservation::status)
                .containsExactly(Status.CHECKED_IN, Status.CHECKED_IN);
        assertThat(staffChangeAll(seats, ChangeReservations.StepAway::new))
                .extracting(Reservation::isAway)
                .containsExactly(true, true);
        campus.waitsUntil("09:05");
        staffChangeAll(seats, id -> new ChangeReservations.CheckIn(id, Optional.empty()));
        Outcome checkedOut =
                ann.does(list(new ChangeReservations.CheckOut(seats.getFirst().id())));
        assertThat(results(checkedOut)).extracting(Reservation::status).containsExactly(Status.COMPLETED);

        Outcome undone = ann.does(list(Changes.undo(seats.getFirst())));
        assertThat(results(undone)).extracting(Reservation::slot).containsExactly(campus.from("09:05", "12:00"));
    }

    private List<Reservation> staffChangeAll(List<Reservation> all, Function<ReservationId, Change> change) {
        return staffMake(all.stream().map(Reservation::id).map(change).toArray(Change[]::new));
    }

    @Test
    void eachChangeSeesTheAllowedOnesBeforeIt() {
        Reservation anns = accepted(ann.reserves(DESK, morning));
        Reservation bens = accepted(ben.reserves(OTHER_DESK, morning));
        Reservation cems = accepted(cem.reserves(TABLE, morning));
        long hash = library.state.hash();

        ChangeListPreview preview = preview(cancel(anns), toSeat(bens, DESK), toSeat(cems, DESK));

        assertThat(verdicts(preview)).containsExactly("allowed", "allowed", "SEAT_TAKEN");
        assertThat(library.state.hash()).isEqualTo(hash);
        assertThat(results(apply(preview))).hasSize(2);
        assertThat(campus.open(ann)).isEmpty();
        assertThat(campus.open(ben)).extracting(Reservation::seat).containsExactly(DESK);
        assertThat(campus.open(cem)).containsExactly(cems);
    }

    @Test
    void listWithoutATokenIsRefusedAsAWhole() {
        campus.sets("{cancel_before_minutes: 120}");
        Reservation later = accepted(ann.reserves(DESK, campus.from("18:00", "20:00")));
        Reservation soon = accepted(ann.reserves(DESK, afternoon));
        campus.waitsUntil("12:00");

        Outcome.Rejected refusal = refused(Refusal.TOO_LATE_TO_CANCEL, ann.does(list(cancel(later), cancel(soon))));

        assertThat(refusal.item()).contains(2);
        assertThat(campus.open(ann)).hasSize(2);
    }

    @Test
    void previewIsOutdatedByAnotherSeatStateOrOverride() {
        Reservation anns = accepted(ann.reserves(TABLE, morning));
        Reservation bens = accepted(ben.reserves(DESK, campus.from("08:00", "10:00")));

        ChangeListPreview toOtherTable = preview(cancel(bens), toSimilarSeat(anns));
        accepted(cem.reserves(OTHER_TABLE, morning));
        refused(Refusal.PREVIEW_OUTDATED, apply(toOtherTable));

        ChangeListPreview beforeCheckIn = preview(cancel(bens));
        accepted(ben.checksIn(bens));
        refused(Refusal.PREVIEW_OUTDATED, apply(beforeCheckIn));

        ChangeListPreview withinRules = preview(toEnd(anns, campus.at("13:00")));
        campus.sets("{minutes_max: 180}");
        refused(Refusal.PREVIEW_OUTDATED, apply(withinRules));

        assertThat(campus.open(ann)).containsExactly(anns);
        assertThat(campus.status(bens)).isEqualTo(Status.CHECKED_IN);
    }

    @Test
    void previewOutlastsTheClockAndOtherPeoplesReservations() {
        Reservation anns = accepted(ann.sitsDown(DESK, campus.at("10:00")));
        ChangeListPreview preview = preview(toSeat(anns, OTHER_DESK, campus.at("11:00")));
        campus.waitsUntil("08:02");
        accepted(ben.reserves(TABLE, morning));

        assertThat(results(apply(preview))).singleElement().satisfies(moved -> {
            assertThat(moved.seat()).isEqualTo(OTHER_DESK);
            assertThat(moved.slot()).isEqualTo(campus.from("08:02", "11:00"));
            assertThat(moved.status()).isEqualTo(Status.CHECKED_IN);
        });
    }

    @Test
    void previewSaysWhatStaffOverride() {
        campus.sets("{minutes_max: 240}");
        var shortDay = new SpecialDay(List.of(new OpenSpan(8 * 60, 22 * 60)), "Exams");
        library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.empty(),
                new TreeMap<>(Map.of(LocalDate.parse("2026-03-02"), shortDay)),
                new TreeSet<>(),
                false));
        Reservation evening = accepted(ann.reserves(DESK, campus.from("18:00", "21:00")));

        for (Change change : List.of(
                toEnd(evening, campus.at("23:30")),
                toSeat(evening, OTHER_DESK, campus.at("23:30")),
                toPeriod(evening, campus.from("17:00", "23:30")))) {
            ChangeListPreview.Allowed late = preview(change).allowed().getFirst();

            assertThat(late.overridden())
                    .extracting(Outcome.Rejected::refusal)
                    .containsExactly(Refusal.LONGER_THAN_ALLOWED, Refusal.CLOSED);
            assertThat(late.overridden().getFirst().details()).containsEntry("minutes_max", "240");
            assertThat(late.closingTime()).contains(campus.at("22:00"));
            assertThat(late.dayHours().orElseThrow().reason()).isEqualTo("Exams");
            assertThat(ann.does(list(change))).isInstanceOf(Outcome.Rejected.class);
        }
        assertThat(preview(toEnd(evening, campus.at("22:00")))
                        .allowed()
                        .getFirst()
                        .overridden())
                .isEmpty();
    }

    @Test
    void seatAndEndOfAStayChangeTogetherOrNotAtAll() {
        Reservation anns = accepted(ann.sitsDown(DESK, campus.at("12:00")));
        accepted(ben.reserves(OTHER_DESK, campus.from("10:00", "13:00")));
        campus.waitsUntil("08:30");

        refused(Refusal.SEAT_TAKEN, library.does(list(toSeat(anns, OTHER_DESK, campus.at("11:00")))));
        assertThat(campus.open(ann)).containsExactly(anns);

        staffMake(toSeat(anns, OTHER_DESK, campus.at("10:00")));
        assertThat(campus.open(ann)).extracting(Reservation::slot).containsExactly(campus.from("08:30", "10:00"));
    }

    @Test
    void studentCannotAvoidTheRulesForExtensionsByMoving() {
        campus.sets("{extend_within_minutes: 30}");
        Reservation anns = accepted(ann.sitsDown(DESK, campus.at("10:00")));

        refused(Refusal.TOO_EARLY_TO_EXTEND, ann.does(list(toSeat(anns, OTHER_DESK, campus.at("11:00")))));

        campus.waitsUntil("09:45");
        Reservation moved = results(ann.does(list(toSeat(anns, OTHER_DESK, campus.at("11:00")))))
                .getFirst();
        assertThat(moved.details().extensions()).isEqualTo(1);
    }

    @Test
    void deskMovesAndChecksInAsOneChange() {
        campus.sets("{presence: 'desk'}");
        Reservation now = accepted(ann.reserves(DESK, campus.from("08:00", "10:00")));
        Reservation later = accepted(ben.reserves(TABLE, afternoon));

        refused(Refusal.DESK_NEEDED, ann.does(list(andCheckIn(toSeat(now, OTHER_DESK)))));
        refused(Refusal.TOO_EARLY_TO_CHECK_IN, library.does(list(andCheckIn(toSeat(later, OTHER_TABLE)))));
        staffMake(andCheckIn(toSeat(now, OTHER_DESK)));

        assertThat(campus.open(ben)).containsExactly(later);
        assertThat(campus.open(ann)).singleElement().satisfies(moved -> {
            assertThat(moved.seat()).isEqualTo(OTHER_DESK);
            assertThat(moved.status()).isEqualTo(Status.CHECKED_IN);
        });
    }

    @Test
    void similarRoomIsInTheSameBranchAndNoneThatTheListHasLeft() {
        Reservation first = accepted(ann.reserves(ROOM, morning));
        Reservation second = accepted(ben.reserves(OTHER_ROOM, afternoon));

        ChangeListPreview preview = preview(toSimilarSeat(first), toSimilarSeat(second));

        assertThat(preview.allowed()).extracting(each -> each.after().seat()).containsExactly(OTHER_ROOM);
        assertThat(((ChangeListPreview.Refused) preview.items().getLast()).refusal())
                .isEqualTo(Refusal.NO_SIMILAR_SEAT.rejected(6));
    }

    @Test
    void similarRoomMayBeOneThatAnEarlierChangeFrees() {
        campus.addSeat("Main", "Rooms");
        Reservation anns = accepted(ann.reserves(ROOM, morning));
        Reservation bens = accepted(ben.reserves(OTHER_ROOM, morning));

        assertThat(staffMake(cancel(bens), toSimilarSeat(anns)).getLast().seat())
                .isEqualTo(OTHER_ROOM);
    }

    @Test
    void waitlistIsOfferedOnlyWhatIsFreeAfterTheLastChange() {
        campus.sets("{hold_minutes: 10}");
        Reservation anns = accepted(ann.reserves(DESK, morning));
        Reservation bens = accepted(ben.reserves(OTHER_DESK, morning));
        cem.waitsFor(DESK, morning);
        campus.eli.waitsFor(DESK);
        campus.dana.waitsFor(OTHER_DESK, morning);

        staffMake(cancel(anns), toSeat(bens, DESK));

        assertThat(campus.dana.offeredSeats()).containsExactly(OTHER_DESK);
        assertThat(library.notifiedEntries()).hasSize(1);
    }

    @Test
    void quotaCountsTheEarlierChanges() {
        campus.sets("{day_minutes_max: 420}");
        Reservation first = accepted(ann.reserves(DESK, morning));
        Reservation second = accepted(ann.reserves(DESK, campus.from("14:00", "17:00")));

        ChangeListPreview preview = library.previews(
                Library.student(1), List.of(toEnd(first, campus.at("13:00")), toEnd(second, campus.at("18:00"))));

        assertThat(verdicts(preview)).containsExactly("allowed", "DAY_TOO_LONG");
    }

    @Test
    void staffActOnlyWithinTheirBranches() {
        Actor clerk = employAtTheDesk(cem);
        Reservation first = accepted(ann.reserves(DESK, morning));
        Reservation second = accepted(ann.reserves(DESK, afternoon));
        Reservation elsewhere = accepted(ben.reserves(ANNEX_DESK, morning));

        List<Change> changes = List.of(toSeat(first, DOCTORAL_DESK), toSeat(second, ANNEX_DESK), cancel(elsewhere));

        assertThat(verdicts(library.previews(clerk, changes))).containsExactly("allowed", "NOT_ALLOWED", "NOT_ALLOWED");
        assertThat(verdicts(library.previews(Library.student(4), changes))).containsOnly("NOT_ALLOWED");
    }

    @Test
    void limitsForDeskStaffApplyOnlyToTheirOwnChanges() {
        Actor clerk = employAtTheDesk(cem);
        campus.sets("{minutes_max: 180, limits_for_desk_staff: true}");
        Reservation own = accepted(cem.reserves(DESK, morning));
        Reservation anns = accepted(ann.reserves(OTHER_DESK, morning));

        ChangeListPreview preview =
                library.previews(clerk, List.of(toEnd(own, afternoon.end()), toEnd(anns, afternoon.end())));

        assertThat(verdicts(preview)).containsExactly("LONGER_THAN_ALLOWED", "allowed");
    }

    private Actor employAtTheDesk(Student student) {
        var assignment = new Assignment(StaffRole.DESK, List.of("Main"), false);
        library.does(
                new LibraryCommand.ChangeUser(student.id(), UserChange.NONE.withAssignment(Optional.of(assignment))));
        return Library.student(student.id().value());
    }

    @Test
    void staffWithdrawSomeOfSeveralNoShows() {
        campus.sets("{no_shows_max: 3}");
        List<Reservation> missed =
                List.of(misses("09:00", "10:00"), misses("11:00", "12:00"), misses("13:00", "14:00"));
        assertThat(penalties().activeSuspensionEnd(library.now())).isPresent();
        refused(Refusal.NOT_ALLOWED, ann.does(list(withdrawNoShow(missed.getFirst()))));

        staffMake(withdrawNoShow(missed.getFirst()), withdrawNoShow(missed.getLast()));

        assertThat(penalties().pausedUntil()).isEmpty();
        assertThat(penalties().noShows()).containsExactly(campus.at("11:00"));
        assertThat(missed)
                .extracting(campus::status)
                .containsExactly(Status.CANCELLED, Status.NO_SHOW, Status.CANCELLED);
        refused(Refusal.NOT_A_NO_SHOW, library.does(list(withdrawNoShow(missed.getFirst()))));
    }

    @Test
    void withdrawalAfterASuspensionDoesNotReviveItsOtherNoShows() {
        campus.sets("{no_shows_max: 2, pause_days: 1}");
        Reservation first = misses("09:00", "10:00");
        misses("11:00", "12:00");
        campus.waitsUntil("2026-03-05 08:00");

        staffMake(withdrawNoShow(first));

        assertThat(penalties().noShows()).isEmpty();
    }

    @Test
    void lateCancellationAndLateReturnCanBeWithdrawn() {
        campus.sets("{no_shows_max: 3, late_cancel_counts: true, late_return_counts: true, away_minutes: 10}");
        Reservation cancelled = accepted(ann.reserves(DESK, morning));
        campus.waitsUntil("09:05");
        accepted(ann.cancels(cancelled));
        Reservation left = accepted(ann.sitsDown(DESK, campus.at("12:00")));
        accepted(ann.stepsAway(left));
        campus.waitsUntil("09:30");
        campus.waitsUntil("2026-03-05 08:00");
        assertThat(penalties().noShows()).hasSize(2);

        staffMake(withdrawNoShow(cancelled), withdrawNoShow(left));

        assertThat(penalties().noShows()).isEmpty();
    }

    private Reservation misses(String from, String until) {
        Reservation made = accepted(ann.reserves(DESK, campus.from(from, until)));
        campus.waitsUntil(until);
        return made;
    }

    private Penalties penalties() {
        return ann.details().penalties(Scope.ALL);
    }

    @Test
    void listCannotNameAReservationThatItMakes() {
        Reservation anns = accepted(ann.reserves(DESK, morning));
        var next = new ChangeReservations.Cancel(new ReservationId(anns.number() + 1));

        assertThat(verdicts(preview(toSeat(anns, OTHER_DESK), next))).containsExactly("allowed", "RESERVATION_UNKNOWN");
    }

    @Test
    void listHasALimit() {
        List<Change> tooMany = IntStream.rangeClosed(0, ChangeReservations.CHANGES_MAX)
                .<Change>mapToObj(id -> new ChangeReservations.Cancel(new ReservationId(id)))
                .toList();

        assertThat(library.does(new ChangeReservations(tooMany)))
                .isEqualTo(Refusal.limitReached("reservationChangesMax", 1_000));
    }
}
