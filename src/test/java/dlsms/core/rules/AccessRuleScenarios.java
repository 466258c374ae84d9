package dlsms.core.rules;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.DOCTORAL_DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.value.Slot;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Scenarios for the rule sets in docs/using/rules that restrict who may have a seat, including attempts to bypass them.
 */
final class AccessRuleScenarios {

    static final Map<String, Consumer<Campus>> ALL = Map.of(
            "rooms-with-an-extra-hour", campus -> new AccessRuleScenarios(campus).roomsWithAnExtraHour(),
            "exam-weeks", campus -> new AccessRuleScenarios(campus).examWeeks(),
            "others-must-confirm", campus -> new AccessRuleScenarios(campus).othersMustConfirm(),
            "doctoral-room-and-approval", campus -> new AccessRuleScenarios(campus).doctoralRoomAndApproval());

    private final Campus campus;
    private final Student ann;
    private final Student ben;
    private final Student cem;

    private AccessRuleScenarios(Campus campus) {
        this.campus = campus;
        this.ann = campus.ann;
        this.ben = campus.ben;
        this.cem = campus.cem;
    }

    private void roomsWithAnExtraHour() {
        Slot morning = campus.from("09:00", "11:00");
        refused(Refusal.TOO_FEW_PEOPLE, ann.reservesFor(2, ROOM, morning));
        refused(Refusal.TOO_MANY_PEOPLE, ann.reservesFor(7, ROOM, morning));
        refused(Refusal.RESERVATION_NEEDED, ann.sitsDown(ROOM, campus.at("09:00")));
        refused(Refusal.TOO_FEW_PEOPLE, ann.moves(accepted(ann.sitsDown(DESK, campus.at("09:00"))), ROOM));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.reservesFor(3, ROOM, campus.from("09:00", "12:00")));
        Reservation anns = accepted(ann.reservesFor(3, ROOM, morning));
        refused(Refusal.TOO_FEW_PEOPLE, ann.comesWith(anns, 1));
        Reservation bens = accepted(ben.reservesFor(3, OTHER_ROOM, morning));
        Reservation follows = accepted(cem.reservesFor(4, OTHER_ROOM, campus.from("11:00", "12:00")));

        campus.waitsUntil("09:00");
        accepted(ann.checksIn(anns));
        accepted(ben.checksIn(bens));
        refused(Refusal.TOO_EARLY_TO_EXTEND, ann.changesEnd(anns, campus.at("12:00")));
        campus.waitsUntil("10:45");
        refused(Refusal.LONGER_THAN_ALLOWED, ann.changesEnd(anns, campus.at("12:01")));
        accepted(ann.changesEnd(anns, campus.at("12:00")));
        refused(Refusal.SEAT_TAKEN, ben.changesEnd(bens, campus.at("12:00")));
        accepted(cem.cancels(follows));
        campus.dana.waitsFor(OTHER_ROOM);
        refused(Refusal.OTHERS_WAIT, ben.changesEnd(bens, campus.at("12:00")));
        campus.waitsUntil("11:50");
        refused(Refusal.LONGER_THAN_ALLOWED, ann.changesEnd(anns, campus.at("13:00")));
    }

    private void examWeeks() {
        ann.joins("student");
        cem.joins("guest");
        campus.waitsUntil("2027-01-17 08:00");
        accepted(cem.sitsDown(DESK, campus.at("12:00")));
        Slot firstDay = campus.from("2027-01-18 09:00", "12:00");
        assertThat(refused(Refusal.ONLY_FOR_GROUPS, cem.reserves(DESK, firstDay))
                        .setting())
                .contains(new Refusal.Setting("groups_only", "student, doctoral"));
        refused(Refusal.ONLY_FOR_GROUPS, ben.reserves(DESK, firstDay)); // Ben is in no group
        refused(Refusal.ONLY_FOR_GROUPS, cem.reservesSeveral(DESK, campus.from("13:00", "14:00"), firstDay));
        refused(Refusal.ONLY_FOR_GROUPS, cem.moves(accepted(cem.reserves(ANNEX_DESK, firstDay)), DESK));
        accepted(ann.reserves(DESK, firstDay));

        campus.waitsUntil("2027-02-12 08:00");
        refused(Refusal.RESERVATION_NEEDED, ann.sitsDown(DESK, campus.at("12:00")));
        accepted(ann.checksIn(accepted(ann.reserves(DESK, campus.from("08:00", "12:00")))));
        refused(Refusal.ONLY_FOR_GROUPS, cem.sitsDown(OTHER_DESK, campus.at("12:00")));
        refused(Refusal.ONLY_FOR_GROUPS, cem.moves(accepted(cem.sitsDown(ANNEX_DESK, campus.at("12:00"))), TABLE));
        accepted(cem.reserves(DESK, campus.from("2027-02-13 09:00", "12:00")));

        campus.waitsUntil("2027-02-13 08:00");
        accepted(ben.sitsDown(OTHER_DESK, campus.at("12:00")));
        refused(Refusal.ONLY_FOR_GROUPS, cem.reserves(DESK, campus.from("2027-06-14 09:00", "12:00")));
    }

    private void othersMustConfirm() {
        campus.library.allowManySeats();
        Student dana = campus.dana;
        Slot morning = campus.from("08:30", "11:00");
        refused(Refusal.TOO_FEW_GUESTS, ann.reservesFor(4, ROOM, morning));
        refused(Refusal.TOO_FEW_GUESTS, ann.reserves(ROOM, morning, ben));
        refused(Refusal.GUEST_UNKNOWN, ann.reserves(ROOM, morning, ann, ben));
        refused(Refusal.GUEST_UNKNOWN, ann.reserves(ROOM, morning, ben, ben));
        refused(Refusal.RESERVATION_NEEDED, ann.sitsDown(ROOM, campus.at("11:00")));
        refused(Refusal.TOO_FEW_GUESTS, ann.moves(accepted(ann.sitsDown(DESK, campus.at("08:30"))), ROOM));

        Reservation anns = accepted(ann.reserves(ROOM, morning, ben, cem));
        refused(Refusal.SEAT_TAKEN, dana.reserves(ROOM, morning, ben, cem));
        refused(Refusal.NOT_ALLOWED, ann.does(new PartyCommand.AnswerInvitation(anns.id(), ben.id(), true)));
        refused(Refusal.NOT_INVITED, dana.confirms(anns));
        accepted(ben.confirms(anns));
        accepted(ben.confirms(anns));
        campus.waitsUntil("08:30");
        refused(Refusal.NOT_CONFIRMED_YET, ann.checksIn(anns));
        assertThat(accepted(cem.confirms(anns)).isPending()).isFalse();
        refused(Refusal.TOO_FEW_GUESTS, ann.comesWith(anns, 3, ben));
        accepted(ann.checksIn(anns));

        // The same three users cannot get a second room at the same time.
        Reservation bens = accepted(ben.reserves(OTHER_ROOM, campus.from("10:00", "12:00"), ann, cem));
        refused(Refusal.GUEST_BUSY, ann.confirms(bens));
        refused(Refusal.GUEST_BUSY, cem.confirms(bens));
        campus.waitsUntil("09:30");
        assertThat(campus.status(bens)).isEqualTo(Reservation.Status.CANCELLED);
    }

    private void doctoralRoomAndApproval() {
        Slot morning = campus.from("09:00", "11:00");
        refused(Refusal.ONLY_FOR_GROUPS, ann.reserves(DOCTORAL_DESK, morning));
        refused(Refusal.ONLY_FOR_GROUPS, ann.sitsDown(DOCTORAL_DESK, campus.at("09:00")));
        Reservation there = accepted(ann.sitsDown(DESK, campus.at("09:00")));
        refused(Refusal.ONLY_FOR_GROUPS, ann.moves(there, DOCTORAL_DESK));
        ben.joins("doctoral");
        accepted(ben.reserves(DOCTORAL_DESK, morning));

        campus.library.allowManySeats();
        refused(Refusal.RESERVATION_NEEDED, ann.sitsDown(ROOM, campus.at("09:00")));
        refused(Refusal.RESERVATION_NEEDED, ann.moves(there, ROOM));
        Reservation asked = accepted(ann.reserves(ROOM, morning));
        accepted(ann.changesEnd(asked, campus.at("12:00"))); // allowed while the approval is pending
        refused(Refusal.NOT_ALLOWED, ann.does(new PartyCommand.DecideApproval(asked.id(), true)));
        Reservation moved = accepted(cem.moves(accepted(cem.reserves(OTHER_DESK, morning)), OTHER_ROOM));
        campus.waitsUntil("09:00");
        refused(Refusal.NOT_APPROVED_YET, ann.checksIn(asked));
        refused(Refusal.NOT_APPROVED_YET, cem.checksIn(moved));
        assertThat(accepted(campus.decides(moved, false)).status()).isEqualTo(Reservation.Status.CANCELLED);
        accepted(campus.decides(asked, true));
        accepted(ann.checksIn(asked));
        refused(Refusal.APPROVAL_NEEDED, ann.changesEnd(asked, campus.at("13:00")));
        refused(Refusal.RESERVATION_NEEDED, ann.moves(asked, OTHER_ROOM));
        accepted(ann.changesEnd(asked, campus.at("10:00")));
    }
}
