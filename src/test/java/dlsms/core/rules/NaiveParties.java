package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Party;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Guests and approvals in the {@link NaiveLibrary} model. */
final class NaiveParties {

    private final NaiveLibrary library;

    NaiveParties(NaiveLibrary library) {
        this.library = library;
    }

    static List<Instant> deadlines(Party party) {
        return Stream.concat(party.confirmBy().stream(), party.approveBy().stream())
                .toList();
    }

    static boolean isPending(Reservation reservation) {
        return reservation.status() == Status.CONFIRMED
                && !deadlines(reservation.party()).isEmpty();
    }

    /** Returns the refusal of a check-in while guest confirmations or an approval are outstanding. */
    static Optional<Outcome> pending(Actor actor, Reservation reservation) {
        if (actor.staff() || !isPending(reservation)) {
            return Optional.empty();
        }
        return reservation.party().confirmBy().isEmpty()
                ? Optional.of(Refusal.NOT_APPROVED_YET.rejected())
                : Optional.of(
                        Refusal.NOT_CONFIRMED_YET.rejected(reservation.party().confirmationsNeeded()));
    }

    Optional<Outcome> refused(Actor actor, SeatCommand.Reserve command, NaiveWay way) {
        NaiveRules rules = library.book.of(command).binding(actor);
        PartyWish wish = command.party();
        int peopleMin = rules.number(BookingRule.PEOPLE_MIN);
        int guestsMin = rules.number(BookingRule.CONFIRMATIONS_MIN);
        if (way == NaiveWay.SITS_DOWN && (peopleMin > 1 || guestsMin > 0 || rules.isOn(BookingRule.APPROVAL_HOURS))) {
            return Optional.of(Refusal.RESERVATION_NEEDED.rejected());
        }
        if (wish.guests().size() > 20) {
            return Optional.of(Refusal.limitReached("guestsMax", 20));
        }
        var named = new ArrayList<Guest>();
        for (Guest guest : wish.guests()) {
            if (guest.user().equals(command.user())
                    || named.stream().anyMatch(other -> isSameEntry(other, guest))
                    || library.user(guest.user()).isEmpty()) {
                return Optional.of(
                        Refusal.GUEST_UNKNOWN.rejected("guest", guest.user().toString()));
            }
            named.add(guest);
        }
        int room = library.seat(command.seat()).orElseThrow().details().people();
        if (!actor.staff() && wish.people() > room) {
            return Optional.of(Refusal.TOO_MANY_PEOPLE.rejected(room));
        }
        if (wish.guests().size() - answered(wish, false) < guestsMin) {
            return Optional.of(Refusal.TOO_FEW_GUESTS.rejected(guestsMin));
        }
        return wish.people() < peopleMin ? Optional.of(Refusal.TOO_FEW_PEOPLE.rejected(peopleMin)) : Optional.empty();
    }

    Reservation withRoomAnswer(Reservation made, PartyWish wish) {
        return wish.roomAnswer().isEmpty()
                        || library.book.of(made).text(BookingRule.ROOM_QUESTION).isEmpty()
                ? made
                : made.with(made.details().withRoomAnswer(wish.roomAnswer()));
    }

    void eraseRoomAnswers(UserId user) {
        library.reservations.replaceAll(each -> each.user().equals(user) ? each.withoutRoomAnswer() : each);
    }

    private static long answered(PartyWish wish, boolean answer) {
        return wish.guests().stream()
                .filter(each -> each.accepted().equals(Optional.of(answer)))
                .count();
    }

    /**
     * Returns the party of a new reservation.
     *
     * @param confirmBy the previous confirmation deadline, if the reservation was moved
     */
    Party party(Actor actor, Instant now, SeatCommand.Reserve command, Optional<Instant> confirmBy) {
        NaiveRules rules = library.book.of(command).binding(actor);
        PartyWish wish = command.party();
        int needed = rules.number(BookingRule.CONFIRMATIONS_MIN);
        int hours = rules.number(BookingRule.APPROVAL_HOURS);
        return new Party(
                wish.people(),
                wish.guests(),
                needed,
                confirmBy(now, command, needed, confirmBy),
                hours == 0 ? Optional.empty() : Optional.of(now.plus(Duration.ofHours(hours))),
                false);
    }

    private Optional<Instant> confirmBy(Instant now, SeatCommand.Reserve command, int needed, Optional<Instant> old) {
        if (answered(command.party(), true) >= needed) {
            return Optional.empty();
        }
        long usual = Math.max(15, now.until(command.slot().start()).toMinutes());
        int set = library.book.of(command).number(BookingRule.CONFIRM_MINUTES);
        return Optional.of(old.orElse(now.plus(Duration.ofMinutes(set == 0 ? usual : set))));
    }

    Outcome decide(Actor actor, Instant now, PartyCommand command) {
        return switch (command) {
            case PartyCommand.ChangeParty change ->
                library.own(actor, now, change.reservation(), found -> change(actor, now, found, change.party()));
            case PartyCommand.AnswerInvitation answer ->
                withSeries(now, answer.wholeSeries(), answer(actor, now, answer), (named, other) -> {
                    if (guest(other, answer.guest())
                            .filter(each -> each.accepted().isEmpty())
                            .isPresent()) {
                        answer(
                                actor,
                                now,
                                new PartyCommand.AnswerInvitation(other.id(), answer.guest(), answer.accepted()));
                    }
                });
            case PartyCommand.DecideApproval(ReservationId id, boolean approved, boolean wholeSeries) ->
                actor.staff()
                        ? withSeries(
                                now,
                                wholeSeries,
                                library.own(actor, now, id, found -> approve(now, found, approved)),
                                (named, other) -> {
                                    if (other.status() == Status.CONFIRMED
                                            && other.party().approveBy().isPresent()
                                            && library.branchOf(other.seat()).equals(library.branchOf(named.seat()))) {
                                        approve(now, library.endedIfDue(other, now), approved);
                                    }
                                })
                        : Refusal.NOT_ALLOWED.rejected();
        };
    }

    /** Repeats an accepted command for the other reservations of the series that time has not ended. */
    private Outcome withSeries(
            Instant now, boolean wholeSeries, Outcome outcome, BiConsumer<Reservation, Reservation> repeat) {
        if (wholeSeries
                && outcome instanceof Outcome.Changed(Reservation named)
                && named.details().series().isPresent()) {
            library.kept().stream()
                    .filter(each ->
                            each.details().series().equals(named.details().series()))
                    .filter(each -> each.number() != named.number() && library.isOpenAt(each, now))
                    .toList()
                    .forEach(other -> repeat.accept(named, other));
        }
        return outcome;
    }

    private Outcome change(Actor actor, Instant now, Reservation found, PartyWish asked) {
        if (!found.status().isOpen()) {
            return Refusal.CANNOT_CHANGE_PARTY.rejected(found.status());
        }
        List<Guest> guests = asked.guests().stream()
                .map(named -> NaiveLibrary.first(found.party().guests(), old -> isSameEntry(old, named))
                        .orElse(named))
                .toList();
        SeatCommand.Reserve wanted = with(found, new PartyWish(asked.people(), guests));
        return refused(actor, wanted, NaiveWay.CHANGES).orElseGet(() -> changed(actor, now, found, wanted));
    }

    private static SeatCommand.Reserve with(Reservation found, PartyWish wish) {
        return new SeatCommand.Reserve(found.user(), found.seat(), found.slot(), false, wish);
    }

    private boolean isSameEntry(Guest one, Guest other) {
        return one.user().equals(other.user())
                && (!library.isAtLevelThree() || one.byMail() == other.byMail() && one.revision() == other.revision());
    }

    private static Optional<Guest> guest(Reservation reservation, UserId user) {
        List<Guest> own = reservation.party().guests().stream()
                .filter(each -> each.user().equals(user))
                .toList();
        return NaiveLibrary.first(own, each -> each.accepted().isPresent())
                .or(() -> own.stream().findFirst());
    }

    private Outcome changed(Actor actor, Instant now, Reservation found, SeatCommand.Reserve wanted) {
        Party old = found.party();
        long confirmed = answered(wanted.party(), true);
        boolean losesGuest = confirmed < old.confirmationsNeeded() && confirmed < answered(old.wish(), true);
        boolean avoidsCharge =
                confirmed < answered(old.wish(), true) && library.book.of(found).isOn(BookingRule.LIMITS_FOR_GUESTS);
        boolean avoidsPenalty = losesGuest
                && !isPending(found)
                && actor.user().equals(found.user())
                && (!found.slot().start().isAfter(now)
                        || library.times.tooLateToCancel(actor, now, found).isPresent());
        if (library.isAtLevelThree()
                && !actor.staff()
                && (found.status() == Status.CHECKED_IN ? losesGuest || avoidsCharge : avoidsPenalty)) {
            return Refusal.GUEST_NEEDED.rejected();
        }
        var party = new Party(
                wanted.party().people(),
                wanted.party().guests(),
                old.confirmationsNeeded(),
                confirmBy(now, wanted, old.confirmationsNeeded(), old.confirmBy()),
                old.approveBy(),
                old.approved());
        Reservation changed = found.with(found.details().with(party));
        boolean isComplete = isPending(found) && !isPending(changed);
        return new Outcome.Changed(library.replace(isComplete ? library.deadlines.confirmed(changed, now) : changed));
    }

    private Outcome answer(Actor actor, Instant now, PartyCommand.AnswerInvitation command) {
        UserId guest = command.guest();
        if (!actor.mayActFor(guest)) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        Optional<Reservation> open = NaiveLibrary.first(
                        library.kept(),
                        each -> each.id().equals(command.reservation())
                                && guest(each, guest).isPresent())
                .map(each -> library.endedIfDue(each, now))
                .filter(each -> each.status().isOpen());
        if (open.isEmpty()) {
            return Refusal.NOT_INVITED.rejected();
        }
        Reservation found = open.get();
        Optional<Outcome> busy = busy(actor, now, guest, found);
        if (command.accepted() && busy.isPresent()) {
            return busy.get();
        }
        var guests = new ArrayList<>(found.party().guests());
        Guest own = guest(found, guest).orElseThrow();
        guests.set(guests.indexOf(own), own.answering(command.accepted()));
        return changed(
                actor, now, found, with(found, new PartyWish(found.party().people(), guests)));
    }

    boolean mayCheckIn(UserId guest, Reservation room) {
        return library.isAtLevelThree()
                && guest(room, guest).flatMap(Guest::accepted).orElse(false);
    }

    /** @param room the reservation at the seat and in the time that the host asks for */
    Optional<Outcome> busyGuest(Actor actor, Instant now, Reservation room) {
        return room.party().guests().stream()
                .filter(Guest::hasConfirmed)
                .flatMap(each -> busy(actor, now, each.user(), room).stream())
                .findFirst()
                .map(why ->
                        List.of(Refusal.GUEST_BUSY, Refusal.HAS_SEAT_THEN).contains(((Outcome.Rejected) why).refusal())
                                ? Refusal.GUEST_ELSEWHERE.rejected()
                                : Refusal.GUEST_OVER_LIMIT.rejected());
    }

    private Optional<Outcome> busy(Actor actor, Instant now, UserId guest, Reservation room) {
        NaiveRules rules =
                library.book.of(room.seat(), guest, room.slot().start()).binding(actor);
        Optional<Reservation> changing = library.changing;
        library.changing = Optional.of(changing.filter(old -> old.stayId().equals(room.stayId()))
                .orElse(room)
                .in(room.slot()));
        boolean isFree = library.changing.get().details().uncounted() && rules.isOn(BookingRule.SITTING_DOWN_IS_FREE);
        Optional<Outcome> refused = elsewhere(guest, room)
                .<Outcome>map(other -> Refusal.GUEST_BUSY.rejected(other.slot()))
                .or(() -> library.isAtLevelThree() && !actor.staff()
                        ? library.rules.guestHasSeatThen(now, guest, room, rules)
                        : Optional.empty())
                .or(() -> rules.isOn(BookingRule.LIMITS_FOR_GUESTS)
                        ? library.rules
                                .barred(guest, room.seat(), now)
                                .or(() -> isFree
                                        ? Optional.empty()
                                        : library.hours.overQuota(
                                                now,
                                                new SeatCommand.Reserve(guest, room.seat(), room.slot()),
                                                library.reservations,
                                                NaiveWay.JOINS))
                        : Optional.empty());
        library.changing = changing;
        return refused;
    }

    /** Finds a conflicting room reservation: first one that the guest has accepted, then one that the guest hosts. */
    private Optional<Reservation> elsewhere(UserId guest, Reservation wanted) {
        List<Reservation> rooms = library.reservations.stream()
                .filter(each -> each.status().isOpen() && !each.party().guests().isEmpty())
                .filter(each -> each.slot().overlaps(wanted.slot()))
                .filter(each -> library.isAtLevelThree()
                        ? !each.stayId().equals(wanted.stayId())
                        : !each.user().equals(wanted.user()))
                .toList();
        return NaiveLibrary.first(
                        rooms,
                        each -> guest(each, guest).flatMap(Guest::accepted).orElse(false))
                .or(() -> NaiveLibrary.first(rooms, each -> each.user().equals(guest)));
    }

    private Outcome approve(Instant now, Reservation found, boolean approved) {
        Party old = found.party();
        if (found.status() != Status.CONFIRMED || old.approveBy().isEmpty()) {
            return Refusal.NOT_AWAITING_APPROVAL.rejected(found.status());
        }
        if (!approved) {
            Reservation cancelled = library.replace(found.with(Status.CANCELLED));
            library.waitlist.tellAWaiter(found, now);
            return new Outcome.Changed(cancelled);
        }
        var party = new Party(
                old.people(), old.guests(), old.confirmationsNeeded(), old.confirmBy(), Optional.empty(), true);
        return new Outcome.Changed(library.replace(
                library.deadlines.approved(found.with(found.details().with(party)), now)));
    }
}
