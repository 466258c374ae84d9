package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.MessageCodec;
import dlsms.core.model.Guest;
import dlsms.core.model.NoticeDetails;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.ProfileField;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.push.PushNotification;
import dlsms.feature.messages.text.PartyNames;
import dlsms.feature.notices.NoticeApi;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a message says all that its reader needs, without a look at the pages. The clock starts at 08:00. */
class SelfContainedMessagesTest {

    private static final String COUNTS = "This counts as a no-show.";
    private static final String DOES_NOT_COUNT = "This does not count as a no-show.";

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Slot morning = campus.from("10:00", "12:00");

    @Test
    void replacementCanBeCancelledWithAButton() {
        ann.reserves(Campus.TABLE, morning);

        campus.library.does(
                Library.STAFF.withReason("Broken lamp"),
                new LibraryCommand.ChangeSeat(
                        Campus.TABLE, Library.maintenance(true), LibraryCommand.WhenReserved.MOVE));

        assertThat(mailbox.text(ann, Kind.MOVED)).contains("cancel without any penalty");
        assertThat(mailbox.buttons(ann, Kind.MOVED)).containsExactly("My seats", "Cancel");
    }

    @Test
    void suspensionEndsAtAStatedTime() {
        campus.sets("{no_shows_max: 1}");
        ann.reserves(DESK, morning);

        campus.waitsUntil("10:15");

        assertThat(mailbox.text(ann, Kind.PAUSED)).containsPattern("can’t reserve until .* March, 10:15");
    }

    @Nested
    class AcceptedOffer {

        AcceptedOffer() {
            campus.library.does(new LibraryCommand.ChangeUser(
                    ann.id(), UserChange.NONE.with(ProfileField.MESSAGES, Optional.of("reservations:none"))));
        }

        @ParameterizedTest
        @ValueSource(strings = {"{hold_minutes: 10}", "{offer_minutes: 10}", "{}"})
        void isConfirmedWithItsNextStep(String rules) {
            campus.sets(rules);
            offer(DESK);

            ann.reserves(DESK, morning);

            assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).contains("Check in by 10:15");
        }

        @Test
        void isConfirmedForARoom() {
            offer(ROOM);

            ann.reservesFor(2, ROOM, morning);

            assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).contains("the room will be released");
        }

        @Test
        void isConfirmedIfItMovesAnotherReservation() {
            Reservation other = accepted(ann.reserves(OTHER_DESK, morning));
            offer(DESK);

            ann.moves(other, DESK);

            assertThat(mailbox.of(ann, Kind.OWN_RESERVED)).hasSize(1);
            assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).contains("replaces your earlier", "Check in by 10:15");
        }

        @Test
        void isConfirmedIfItExtendsAReservation() {
            Reservation earlier = accepted(ann.reserves(DESK, campus.from("09:00", "10:00")));
            offer(DESK);

            ann.changesEnd(earlier, morning.end());

            assertThat(mailbox.text(ann, Kind.OWN_CHANGED)).contains("09:00 – 12:00", "Check in by 09:15");
        }

        @Test
        void isConfirmedAfterANotificationOfTheOriginalSystem() {
            Reservation taken = accepted(ben.reserves(DESK, morning));
            ann.waitsFor(DESK);
            ben.cancels(taken);
            assertThat(ann.offeredSeats()).isEmpty();

            ann.reserves(OTHER_DESK, campus.from("14:00", "15:00"));
            ann.reserves(DESK, morning);

            assertThat(mailbox.of(ann, Kind.OWN_RESERVED)).hasSize(1);
            assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).contains("Check in by 10:15");
        }

        @Test
        void isConfirmedIfItsButtonIsPressedAfterItsTime() {
            Reservation taken = accepted(ben.reserves(DESK, morning));
            campus.library.does(
                    Library.student(ann.id().value()),
                    new LibraryCommand.JoinWaitlist(ann.id(), Optional.of(DESK), "", Optional.empty(), Optional.empty())
                            .keepingPosition());
            ben.cancels(taken);
            assertThat(ann.offeredSeats()).containsExactly(DESK);
            campus.ticksUntil("12:30");

            ann.reserves(DESK, campus.from("12:30", "13:30"));

            assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).contains("Check in by 12:45");
        }

        @Test
        void isConfirmedIfTheSeatIsOfferedToSomebodyElseByNow() {
            campus.sets("{offer_minutes: 10}");
            Reservation taken = accepted(ben.reserves(DESK, morning));
            campus.dana.reserves(OTHER_DESK, morning);
            campus.cem.waitsFor(DESK, morning);
            campus.library.does(
                    Library.student(ann.id().value()),
                    new LibraryCommand.JoinWaitlist(
                            ann.id(),
                            Optional.empty(),
                            "Main",
                            Optional.of(morning.start()),
                            Optional.of(morning.end()),
                            campus.library.state.seat(DESK).orElseThrow().area()));
            ben.cancels(taken);
            assertThat(ann.offeredSeats()).isEmpty();

            ann.reserves(DESK, morning);

            assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).contains("Check in by 10:15");
        }

        @Test
        void isConfirmedIfAnExpiredOfferWasForAnotherDay() {
            campus.sets("{offer_minutes: 10}");
            Slot friday = campus.from("2026-03-06 10:00", "12:00");
            Reservation taken = accepted(ben.reserves(DESK, friday));
            ann.waitsFor(DESK);
            ben.cancels(taken);
            campus.ticksUntil("08:10");

            ann.reserves(DESK, friday);

            assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).contains("Check in by Friday 6 March, 10:15");
        }

        @Test
        void isConfirmedIfStaffNamedASeatThatLacksTheRequestedFeatureBeforeTheUpgrade() {
            var old = new Campus(Level.SIX);
            var oldMailbox = new Mailbox(old);
            old.changes(DESK, SeatChanges.equipped(SeatFeature.WINDOW, 1));
            old.ben.reserves(DESK, morning);
            old.ann.reservesAny(morning, Campus.anyIn("", "window"));
            assertThat(old.library.does(new LibraryCommand.Notify(OTHER_DESK, "")))
                    .isInstanceOf(Outcome.Notified.class);
            old.library.does(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));

            old.ann.reserves(OTHER_DESK, morning);

            assertThat(oldMailbox.text(old.ann, Kind.OWN_RESERVED)).contains("Check in by 10:15");
        }

        @Test
        void reservationOfSomebodyWhoOnlyWaitsIsNotConfirmed() {
            ben.reserves(DESK, morning);
            ann.waitsFor(DESK, morning);

            ann.reserves(OTHER_DESK, morning);

            assertThat(mailbox.of(ann, Kind.OWN_RESERVED)).isEmpty();
        }

        private void offer(SeatId seat) {
            Reservation taken = accepted(ben.reservesFor(seat.equals(ROOM) ? 2 : 1, seat, morning));
            ann.waitsFor(seat, morning);
            ben.cancels(taken);
            assertThat(ann.offeredSeats()).containsExactly(seat);
        }
    }

    @Nested
    class ReleasedSeat {

        @Test
        void countsOnlyWithALimitOnNoShows() {
            campus.sets("{area: 'Silent', branch: 'Main', no_shows_max: 3}");
            ann.reserves(DESK, morning);
            ben.reserves(Campus.TABLE, morning);

            campus.waitsUntil("10:15");

            assertThat(mailbox.text(ann, Kind.NO_SHOW)).contains(COUNTS);
            assertThat(mailbox.text(ben, Kind.NO_SHOW)).contains(DOES_NOT_COUNT);
        }

        @Test
        void doesNotCountWithAnExcuse() {
            campus.sets("{no_shows_max: 3}");
            ann.does(
                    new LibraryCommand.Reserve(ann.id(), DESK, campus.from("07:55", "12:00"), true)); // too little time

            campus.waitsUntil("11:00");

            assertThat(ann.details().noShows()).isEmpty();
            assertThat(mailbox.text(ann, Kind.NO_SHOW)).contains(DOES_NOT_COUNT);
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void afterABreakCountsIfTheRulesSaySo(boolean counts) {
            campus.sets("{away_minutes: 30, no_shows_max: 3, late_return_counts: " + counts + "}");
            ann.stepsAway(accepted(ann.sitsDown(DESK, morning.end())));

            campus.waitsUntil("08:30");

            assertThat(mailbox.text(ann, Kind.STAYED_AWAY)).contains(counts ? COUNTS : DOES_NOT_COUNT, "08:00 – 12:00");
        }

        @Test
        void lateCancellationSaysThatItCounts() {
            campus.sets("{no_shows_max: 3, late_cancel_counts: true}");
            Reservation late = accepted(ann.reserves(DESK, morning));
            campus.waitsUntil("10:05");

            ann.cancels(late);

            assertThat(mailbox.text(ann, Kind.OWN_CANCELLED)).contains(COUNTS);
        }

        @Test
        void neverCountsForAGuest() {
            campus.sets("{no_shows_max: 3}");
            ben.confirms(accepted(ann.reserves(ROOM, morning, ben)));

            campus.waitsUntil("10:15");

            assertThat(mailbox.text(ben, Kind.MEETING_CANCELLED))
                    .contains("has been released", "Nobody from your group checked in", "not count as a no-show");
        }

        @Test
        void guestIsToldThatNobodyCameBack() {
            campus.sets("{away_minutes: 30}");
            ann.stepsAway(meetingInProgress());

            campus.waitsUntil("10:30");

            assertThat(mailbox.text(ben, Kind.MEETING_CHANGED))
                    .contains("has been released", "was back in time", "not count as a no-show", "10:00 – 12:00");
        }

        @Test
        void saysNothingAboutCountingDuringAnUpgrade() {
            var upgrading = new Campus(Level.OLDEST);
            var emails = new Mailbox(upgrading);
            upgrading.ann.reserves(DESK, morning);

            upgrading.waitsUntil("10:15");

            assertThat(emails.of(upgrading.ann, Kind.NO_SHOW)
                            .getFirst()
                            .notice()
                            .details())
                    .isEqualTo(NoticeDetails.NONE);
            assertThat(emails.text(upgrading.ann, Kind.NO_SHOW)).doesNotContain("no-show");
        }
    }

    @Nested
    class KnownPeriod {

        @Test
        void isNamedIfStaffEndAStay() {
            Reservation meeting = meetingInProgress();
            campus.waitsUntil(campus.at("10:00").plusSeconds(20));

            campus.library.does(new LibraryCommand.End(meeting.id()));

            assertThat(List.of(mailbox.text(ann, Kind.CHANGED), mailbox.text(ben, Kind.MEETING_CHANGED)))
                    .allSatisfy(text -> assertThat(text)
                            .contains("has ended: Monday 2 March, 10:00 – 12:00", "It ended early, at 10:00."));
        }

        @Test
        void isNamedInMessagesAndOnThePageIfAClosureCancelsAStay() {
            meetingInProgress();
            campus.waitsUntil(campus.at("10:00").plusSeconds(20));

            int before = campus.library.events.size();
            campus.library.does(new LibraryCommand.ChangeSeat(
                    ROOM, SeatChange.builder().maintenance(true).build(), LibraryCommand.WhenReserved.CANCEL));

            assertThat(List.of(mailbox.text(ann, Kind.CANCELLED), mailbox.text(ben, Kind.MEETING_CANCELLED)))
                    .allSatisfy(text -> assertThat(text).contains("10:00 – 12:00"));
            assertThat(PersonalNotices.preview(
                            Library.STAFF,
                            campus.library.now(),
                            campus.library.events.subList(before, campus.library.events.size())))
                    .hasSize(2)
                    .allSatisfy(notice -> assertThat(
                                    NoticeApi.notice(notice).getEndTime().getSeconds())
                            .isEqualTo(morning.end().getEpochSecond()));
        }
    }

    @Nested
    class Names {

        @Test
        void guestsAreToldWhoTheHostIsInEveryEmailAndPushNotification() {
            campus.sets("{approval_hours: 1}");
            Reservation room = accepted(ann.reserves(ROOM, morning, ben));
            ben.confirms(room);
            campus.decides(room, true);
            campus.waitsUntil("09:45");
            ann.changesEnd(room, campus.at("11:00"));
            ann.cancels(accepted(ann.moves(room, Campus.OTHER_ROOM)));

            assertThat(mailbox.all)
                    .filteredOn(message -> message.recipient().id().equals(ben.id()))
                    .hasSizeGreaterThanOrEqualTo(7)
                    .allSatisfy(message -> {
                        assertThat(Mailbox.text(message)).contains("Invited by: Ann");
                        assertThat(PushNotification.of(message).toJson()).contains("Invited by: Ann");
                    });
        }

        @Test
        void hostIsToldWhoHasConfirmedAndWhoHasDeclined() {
            campus.sets("{confirmations_min: 1}");
            Reservation room = accepted(ann.reserves(ROOM, morning, ben));

            ben.confirms(room);
            ben.declines(room);

            assertThat(mailbox.text(ann, Kind.GUESTS_CONFIRMED)).contains("Confirmed: Ben");
            assertThat(mailbox.text(ann, Kind.GUEST_DECLINED)).startsWith("Ben has declined");
        }

        @Test
        void guestWhoNeverConfirmedIsNamedOnlyAsTheHostEnteredThem() {
            ben.declines(accepted(ann.reserves(ROOM, morning, ben)));

            assertThat(mailbox.text(ann, Kind.GUEST_DECLINED))
                    .startsWith("S2 has declined")
                    .doesNotContain("Ben");
        }

        @Test
        void accountThatIsErasedBeforeSendingIsNotNamed() {
            Reservation room = accepted(ann.reserves(ROOM, morning, ben));
            ben.confirms(room);
            ben.declines(room);
            var queued = mailbox.of(ann, Kind.GUEST_DECLINED).getFirst();

            campus.library.does(new LibraryCommand.EraseUser(ben.id()));

            assertThat(PartyNames.read(campus.library.state, queued.notice(), queued.recipient()))
                    .isEqualTo(PartyNames.NONE);
        }
    }

    @Test
    void detailsSurviveTheQueue() {
        var details = new NoticeDetails(
                true,
                Optional.of(false),
                Optional.of(Guest.invited(ben.id(), true).withAnswer(true)),
                6,
                false);
        PersonalNotice notice = SampleMessages.notice(Kind.NO_SHOW, 1, "").with(details);
        var message = new QueuedMessage("1", MessageChannel.MAIL, "", notice, morning.end());

        assertThat(MessageCodec.decode(MessageCodec.encode(message))).isEqualTo(message);
    }

    private Reservation meetingInProgress() {
        Reservation room = accepted(ann.reserves(ROOM, morning, ben));
        ben.confirms(room);
        campus.waitsUntil("10:00");
        ann.checksIn(room);
        return room;
    }
}
