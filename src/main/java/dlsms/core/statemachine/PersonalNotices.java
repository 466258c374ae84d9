package dlsms.core.statemachine;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.Loan;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.NoticeId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.storage.Outbox;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Derives users' notices from this node's outbox. Reads the disk, so it must not run on the main loop's thread. */
public final class PersonalNotices {

    private static final int ENTRIES_MAX = 5_000;
    private static final long BYTES_MAX = 4L << 20;

    private final Outbox outbox;

    public PersonalNotices(Outbox outbox) {
        this.outbox = outbox;
    }

    /**
     * The notices for a range of log entries.
     *
     * @param through the last entry's index
     * @param missed the number of requested entries that are no longer in the outbox
     */
    public record Batch(List<PersonalNotice> notices, long through, long missed) {}

    /** Returns the notices for the next batch of entries after {@code index}. Skips entries no longer in the outbox. */
    public Batch after(long index) {
        return after(index, Optional.empty());
    }

    /**
     * Like {@link #after(long)}, but includes the notices that are sent only as messages.
     *
     * @param hearOfOwn selects the users who want messages about their own actions
     */
    public Batch forMessages(long index, Predicate<UserId> hearOfOwn) {
        return after(index, Optional.of(hearOfOwn));
    }

    /** @param forMessages empty to return only the notices shown on the website */
    private Batch after(long index, Optional<Predicate<UserId>> forMessages) {
        Outbox.Batch batch = outbox.after(index, ENTRIES_MAX, BYTES_MAX);
        List<PersonalNotice> notices = new ArrayList<>();
        for (OutboxEntry entry : batch.entries()) {
            notices.addAll(of(entry, forMessages));
        }
        return new Batch(notices, batch.through(), batch.after() - index);
    }

    /**
     * Returns the notices of one log entry.
     *
     * @param forMessages selects the users who want messages about their own actions; empty to return only the notices
     *     shown on the website
     */
    public static List<PersonalNotice> of(OutboxEntry entry, Optional<Predicate<UserId>> forMessages) {
        List<PersonalNotice> notices = new ArrayList<>();
        Map<Integer, PersonalNotice> ofLoans = LoanNotices.of(entry);
        Set<WaitlistEntry> withdrawnAtOnce = offersWithdrawnAtOnce(entry);
        for (int i = 0; i < entry.events().size(); i++) {
            var id = new NoticeId(entry.position().index(), i + 1);
            SeatEvent event = entry.events().get(i);
            notice(entry, event, id, withdrawnAtOnce)
                    .or(() -> forMessages.flatMap(hearOfOwn -> event.changed()
                            .flatMap(changed ->
                                    offerOver(entry, changed, id).or(() -> own(entry, changed, id, hearOfOwn)))))
                    .ifPresent(notices::add);
            Optional.ofNullable(ofLoans.get(i))
                    .filter(notice -> forMessages.isPresent()
                            || notice.loan().orElseThrow().step().isOnPages())
                    .ifPresent(notices::add);
        }
        notices.addAll(RoomNotices.of(entry, forMessages.orElse(user -> false)));
        if (forMessages.isPresent() && !notices.isEmpty()) {
            notices.replaceAll(new ReplacedReservations(entry)::addTo);
        }
        return notices;
    }

    private static Optional<PersonalNotice> notice(
            OutboxEntry entry, SeatEvent event, NoticeId id, Set<WaitlistEntry> withdrawnAtOnce) {
        return switch (event) {
            case SeatEvent.WaiterNotified told ->
                withdrawnAtOnce.contains(told.entry()) ? Optional.empty() : Optional.of(seatFree(entry, told, id));
            case SeatEvent.Changed changed
            when changed.record() instanceof Reservation reservation ->
                kind(changed, reservation, !entry.actor().user().equals(reservation.user()))
                        .map(kind -> ofReservation(
                                entry, reservation, followsWin(entry, id) ? PersonalNotice.Kind.DRAW_WON : kind, id));
            case SeatEvent.Changed changed
            when changed.record() instanceof DrawEntry drawn -> ofDraw(entry, changed.cause(), drawn, id);
            case SeatEvent.Changed changed when changed.cause() == Cause.NO_SHOW_COUNTED -> paused(entry, changed, id);
            case SeatEvent.Changed changed
            when changed.cause() == Cause.LENT_SEAT_CLOSED -> lentSeatClosed(entry, (Loan) changed.record(), id);
            case SeatEvent.Changed changed
            when changed.cause() == Cause.OFFER_OVER || changed.cause() == Cause.OFFER_WITHDRAWN ->
                withdrawnAtOnce.contains(changed.before().orElseThrow())
                        ? Optional.empty()
                        : waitsOn(entry, changed, id);
            case SeatEvent.Changed changed
            when changed.cause() == Cause.WAIT_CHANGED ->
                Optional.of(ofWait(entry, changed, id, PersonalNotice.Kind.WAIT_CHANGED));
            case SeatEvent.Changed changed
            when changed.cause() == Cause.WAIT_HOPELESS ->
                Optional.of(ofWait(
                        entry,
                        changed,
                        id,
                        changed.after().isPresent()
                                ? PersonalNotice.Kind.CLOSED_THEN
                                : PersonalNotice.Kind.WAIT_ENDED));
            case SeatEvent.Changed changed
            when changed.cause() == Cause.WAITLIST_LEFT && isTakenOff(entry, (WaitlistEntry) changed.record()) ->
                Optional.of(ofWait(entry, changed, id, PersonalNotice.Kind.TAKEN_OFF_WAITLIST));
            case SeatEvent.Changed changed
            when changed.record() instanceof User user -> account(entry, changed, user, id);
            default -> Optional.empty();
        };
    }

    private static boolean followsWin(OutboxEntry entry, NoticeId id) {
        return id.number() > 1
                && entry.events().get(id.number() - 2) instanceof SeatEvent.Changed previous
                && previous.cause() == Cause.DRAW_WON;
    }

    private static Optional<PersonalNotice> ofDraw(OutboxEntry entry, Cause cause, DrawEntry drawn, NoticeId id) {
        return switch (cause) {
            case DRAW_LOST, DRAW_REFUSED, DRAW_STOPPED, DRAW_CHANGED, DRAW_SKIPPED, DRAW_PARTY_WON ->
                Optional.of(new PersonalNotice(
                        id,
                        drawn.user(),
                        PersonalNotice.Kind.valueOf(cause.name()),
                        entry.stamp(),
                        Optional.empty(),
                        Optional.empty(),
                        cause == Cause.DRAW_SKIPPED ? resumption(entry, drawn, id) : Optional.empty(),
                        Optional.empty(),
                        cause == Cause.DRAW_STOPPED ? "" : entry.actor().reason(),
                        Optional.of(drawn.wish().slot()),
                        Optional.empty(),
                        drawn.area().branch(),
                        Optional.empty()));
            default -> Optional.empty();
        };
    }

    /** Returns the start of the period to which the next event moves a repeating entry. */
    private static Optional<Instant> resumption(OutboxEntry entry, DrawEntry skipped, NoticeId id) {
        return entry.events().stream()
                .skip(id.number())
                .limit(1)
                .flatMap(event -> event.changed().flatMap(SeatEvent.Changed::after).stream())
                .filter(next -> next instanceof DrawEntry && next.number() == skipped.number())
                .map(next -> ((DrawEntry) next).wish().slot().start())
                .findFirst();
    }

    private static PersonalNotice seatFree(OutboxEntry entry, SeatEvent.WaiterNotified told, NoticeId id) {
        return new PersonalNotice(
                id,
                told.entry().user(),
                PersonalNotice.Kind.SEAT_FREE,
                entry.stamp(),
                Optional.empty(),
                Optional.of(told.seat()),
                Optional.empty(),
                Optional.of(told.entry().created()),
                told.message(),
                Optional.empty(),
                Optional.empty());
    }

    /** The seat's change precedes the events of its loans. */
    private static Optional<PersonalNotice> lentSeatClosed(OutboxEntry entry, Loan loan, NoticeId id) {
        return entry.events().subList(0, id.number()).reversed().stream()
                .flatMap(event -> event.changed().stream())
                .filter(changed -> changed.cause() == Cause.SEAT_CHANGED)
                .findFirst()
                .map(changed -> {
                    var seat = (Seat) changed.record();
                    return new PersonalNotice(
                            id,
                            loan.user(),
                            PersonalNotice.Kind.LENT_SEAT_CLOSED,
                            entry.stamp(),
                            Optional.empty(),
                            Optional.of(seat.id()),
                            Optional.empty(),
                            Optional.empty(),
                            entry.actor().reason(),
                            seat.closureAddedTo((Seat) changed.before().orElseThrow()),
                            Optional.empty());
                });
    }

    private static PersonalNotice ofReservation(
            OutboxEntry entry, Reservation reservation, PersonalNotice.Kind kind, NoticeId id) {
        boolean endedByTime = switch (kind) {
            case NO_SHOW, STAYED_AWAY, NOT_CONFIRMED, NOT_APPROVED -> true;
            default -> false;
        };
        return new PersonalNotice(
                id,
                reservation.user(),
                kind,
                entry.stamp(),
                Optional.of(reservation),
                Optional.of(reservation.seat()),
                Optional.empty(),
                Optional.empty(),
                endedByTime ? "" : entry.actor().reason(),
                Optional.empty(),
                Optional.empty());
    }

    private static Optional<PersonalNotice> account(
            OutboxEntry entry, SeatEvent.Changed changed, User after, NoticeId id) {
        boolean wasBlocked = changed.before()
                .filter(before -> before instanceof User user && user.standing().blocked())
                .isPresent();
        Optional<PersonalNotice.Kind> kind = switch (changed.cause()) {
            case PASSWORD_SET ->
                entry.actor().user().equals(after.id())
                        ? Optional.empty()
                        : Optional.of(PersonalNotice.Kind.PASSWORD_SET);
            case ACCOUNT_ENDS -> Optional.of(PersonalNotice.Kind.ACCOUNT_ENDS);
            case USER_CHANGED, NO_SHOW_FORGIVEN -> {
                if (wasBlocked != after.standing().blocked()) {
                    yield Optional.of(wasBlocked ? PersonalNotice.Kind.UNBLOCKED : PersonalNotice.Kind.BLOCKED);
                }
                yield liftsSuspension(entry, changed)
                        ? Optional.of(PersonalNotice.Kind.PAUSE_LIFTED)
                        : Optional.empty();
            }
            default -> Optional.empty();
        };
        return kind.map(found -> new PersonalNotice(
                id,
                after.id(),
                found,
                entry.stamp(),
                Optional.empty(),
                Optional.empty(),
                found == PersonalNotice.Kind.ACCOUNT_ENDS ? after.life().ends() : Optional.empty(),
                Optional.empty(),
                entry.actor().reason(),
                Optional.empty(),
                Optional.empty()));
    }

    /** Returns whether the change ends a suspension early, so that the user can reserve again. */
    private static boolean liftsSuspension(OutboxEntry entry, SeatEvent.Changed changed) {
        AccountStanding before = ((User) changed.before().orElseThrow()).standing();
        AccountStanding after = ((User) changed.record()).standing();
        return !after.blocked()
                && before.penalties().stream()
                        .anyMatch(each -> each.suspension(entry.stamp()).isPresent()
                                && after.penalties(each.place()).pausedUntil().isEmpty());
    }

    private static Optional<PersonalNotice.Kind> kind(
            SeatEvent.Changed changed, Reservation reservation, boolean byOthers) {
        return switch (changed.cause()) {
            case NO_SHOW -> Optional.of(PersonalNotice.Kind.NO_SHOW);
            case STAYED_AWAY -> Optional.of(PersonalNotice.Kind.STAYED_AWAY);
            case TIME_ZONE_CHANGED -> Optional.of(PersonalNotice.Kind.CHANGED);
            case GIVEN_AGAIN -> Optional.of(PersonalNotice.Kind.SEAT_RESTORED);
            case NO_SHOW_WITHDRAWN ->
                reservation.isContinued() ? Optional.empty() : Optional.of(PersonalNotice.Kind.NO_SHOW_WITHDRAWN);
            case UNDONE ->
                byOthers && changed.before().isEmpty() ? Optional.of(PersonalNotice.Kind.RESERVED) : Optional.empty();
            case NOT_CONFIRMED, NOT_APPROVED, APPROVED, APPROVAL_REFUSED, GUEST_DECLINED, REPORTED_EMPTY ->
                Optional.of(PersonalNotice.Kind.valueOf(changed.cause().name()));
            case GUEST_CONFIRMED ->
                RoomNotices.completes(changed) ? Optional.of(PersonalNotice.Kind.GUESTS_CONFIRMED) : Optional.empty();
            case RESERVED -> byOthers ? Optional.of(PersonalNotice.Kind.RESERVED) : Optional.empty();
            case PARTY_CHANGED ->
                byOthers && changesPending(changed) ? Optional.of(PersonalNotice.Kind.CHANGED) : Optional.empty();
            case CANCELLED -> byOthers ? Optional.of(PersonalNotice.Kind.CANCELLED) : Optional.empty();
            case EXTENDED, SHORTENED, ENDED -> {
                PersonalNotice.Kind kind =
                        reservation.status().blocks() ? PersonalNotice.Kind.CHANGED : PersonalNotice.Kind.CANCELLED;
                yield byOthers ? Optional.of(kind) : Optional.empty();
            }
            // A move produces two events. Use the new reservation's event, which has the new seat.
            case MOVED ->
                byOthers && changed.before().isEmpty() ? Optional.of(PersonalNotice.Kind.MOVED) : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static boolean changesPending(SeatEvent.Changed changed) {
        return ((Reservation) changed.before().orElseThrow()).isPending()
                != ((Reservation) changed.record()).isPending();
    }

    /** Returns the notice for an expired offer. Offers withdrawn by staff produce different notices. */
    private static Optional<PersonalNotice> offerOver(OutboxEntry entry, SeatEvent.Changed changed, NoticeId id) {
        if (changed.cause() != Cause.OFFER_OVER) {
            return Optional.empty();
        }
        return changed.before()
                .flatMap(before -> ((WaitlistEntry) before).offer())
                .filter(offer -> !offer.until().isAfter(entry.stamp()))
                .map(offer -> new PersonalNotice(
                        id,
                        ((WaitlistEntry) changed.record()).user(),
                        PersonalNotice.Kind.OFFER_OVER,
                        entry.stamp(),
                        Optional.empty(),
                        Optional.of(offer.seat()),
                        Optional.of(offer.until()),
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        Optional.empty()));
    }

    /**
     * Returns the notice of a user's own change to a reservation. A check-in counts as the user's own action,
     * regardless of who recorded it.
     */
    private static Optional<PersonalNotice> own(
            OutboxEntry entry, SeatEvent.Changed changed, NoticeId id, Predicate<UserId> hearOfOwn) {
        boolean isCheckIn = changed.cause() == Cause.CHECKED_IN || changed.cause() == Cause.SAT_DOWN;
        return changed.record() instanceof Reservation reservation
                        && (isCheckIn || entry.actor().user().equals(reservation.user()))
                        && hearOfOwn.test(reservation.user())
                ? ownKind(changed).map(kind -> ofReservation(entry, reservation, kind, id))
                : Optional.empty();
    }

    private static Optional<PersonalNotice.Kind> ownKind(SeatEvent.Changed changed) {
        return switch (changed.cause()) {
            case RESERVED -> Optional.of(PersonalNotice.Kind.OWN_RESERVED);
            case EXTENDED, SHORTENED -> Optional.of(PersonalNotice.Kind.OWN_CHANGED);
            case CANCELLED -> Optional.of(PersonalNotice.Kind.OWN_CANCELLED);
            case PARTY_CHANGED ->
                changesPending(changed) ? Optional.of(PersonalNotice.Kind.OWN_CHANGED) : Optional.empty();
            case CHECKED_IN, SAT_DOWN -> Optional.of(PersonalNotice.Kind.OWN_CHECKED_IN);
            // A check-out before the start cancels the reservation.
            case ENDED ->
                Optional.of(
                        ((Reservation) changed.record()).status().blocks()
                                ? PersonalNotice.Kind.OWN_CHECKED_OUT
                                : PersonalNotice.Kind.OWN_CANCELLED);
            // The new reservation replaces the old reservation's calendar event.
            case MOVED, UNDONE ->
                changed.before().isEmpty() ? Optional.of(PersonalNotice.Kind.OWN_RESERVED) : Optional.empty();
            default -> Optional.empty();
        };
    }

    /**
     * Returns the notice that an offer was withdrawn and the user is waiting again. An expired offer needs no such
     * notice, because the user knew its deadline.
     */
    private static Optional<PersonalNotice> waitsOn(OutboxEntry entry, SeatEvent.Changed changed, NoticeId id) {
        var before = (WaitlistEntry) changed.before().orElseThrow();
        var after = (WaitlistEntry) changed.record();
        boolean losesOffer =
                before.offer().isPresent() && (after.notified().isEmpty() || changed.cause() == Cause.OFFER_WITHDRAWN);
        if (!losesOffer || endsWait(entry, after)) {
            return Optional.empty();
        }
        return before.offer()
                .map(offer -> new PersonalNotice(
                        id,
                        after.user(),
                        PersonalNotice.Kind.WAITS_ON,
                        entry.stamp(),
                        Optional.empty(),
                        Optional.of(offer.seat()),
                        Optional.empty(),
                        Optional.empty(),
                        entry.actor().reason(),
                        Optional.empty(),
                        Optional.empty()));
    }

    /**
     * Returns whether the same log entry also marks the waitlist entry as unsatisfiable, which produces its own notice.
     */
    private static boolean endsWait(OutboxEntry entry, WaitlistEntry waiting) {
        return entry.events().stream()
                .flatMap(event -> event.changed().stream())
                .anyMatch(changed -> changed.cause() == Cause.WAIT_HOPELESS
                        && changed.record().number() == waiting.number());
    }

    /** Returns the offers that one log entry both makes and withdraws. Their users need not hear of them. */
    private static Set<WaitlistEntry> offersWithdrawnAtOnce(OutboxEntry entry) {
        Set<WaitlistEntry> made = new LinkedHashSet<>();
        Set<WaitlistEntry> withdrawn = new LinkedHashSet<>();
        for (SeatEvent event : entry.events()) {
            if (event instanceof SeatEvent.WaiterNotified told) {
                made.add(told.entry());
            } else if (event instanceof SeatEvent.Changed changed
                    && changed.cause() == Cause.OFFER_WITHDRAWN
                    && changed.before().orElseThrow() instanceof WaitlistEntry offered
                    && made.contains(offered)) {
                withdrawn.add(offered);
            }
        }
        return withdrawn;
    }

    private static boolean isTakenOff(OutboxEntry entry, WaitlistEntry waited) {
        return waited.notified().isEmpty() && !entry.actor().user().equals(waited.user());
    }

    private static PersonalNotice ofWait(
            OutboxEntry entry, SeatEvent.Changed changed, NoticeId id, PersonalNotice.Kind kind) {
        var waited = (WaitlistEntry) changed.record();
        return new PersonalNotice(
                id,
                waited.user(),
                kind,
                entry.stamp(),
                Optional.empty(),
                waited.seat(),
                Optional.empty(),
                Optional.empty(),
                entry.actor().reason(),
                waited.desired().map(from -> new Slot(from, waited.end().orElse(from))),
                Optional.empty());
    }

    private static Optional<PersonalNotice> paused(OutboxEntry entry, SeatEvent.Changed changed, NoticeId id) {
        AccountStanding before = ((User) changed.before().orElseThrow()).standing();
        var user = (User) changed.record();
        return user.standing().penalties().stream()
                .filter(each -> each.suspension(entry.stamp()).isPresent()
                        && !each.pausedUntil()
                                .equals(before.penalties(each.place()).pausedUntil()))
                .findFirst()
                .map(begun -> new PersonalNotice(
                        id,
                        user.id(),
                        begun.isLocal() ? PersonalNotice.Kind.PAUSED_HERE : PersonalNotice.Kind.PAUSED,
                        entry.stamp(),
                        Optional.empty(),
                        Optional.empty(),
                        begun.pausedUntil(),
                        Optional.empty(),
                        begun.place().area().isEmpty()
                                ? begun.place().branch()
                                : begun.place().area(),
                        Optional.empty(),
                        Optional.empty()));
    }
}
