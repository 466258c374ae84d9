package dlsms.core.notification;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Loan;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.SeatId;
import dlsms.core.storage.Outbox;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Derives users' notices from this node's outbox. Reads the disk, so it must not run on the main loop's thread. */
public final class PersonalNotices {

    private static final int BATCH_ENTRIES_MAX = 5_000;
    private static final long BATCH_BYTES_MAX = 4L << 20;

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
    public record Batch(List<PersonalNotice> notices, List<RuleChange> ruleChanges, long through, long missed) {}

    /** Returns the notices for the next batch of entries after {@code index}. Skips entries no longer in the outbox. */
    public Batch after(long index) {
        return after(index, PersonalNotices::forPages);
    }

    /** Like {@link #after(long)}, but includes the notices that are sent only as messages. */
    public Batch forMessages(long index) {
        return after(index, PersonalNotices::forMessages);
    }

    private Batch after(long index, Function<OutboxEntry, List<PersonalNotice>> noticesOf) {
        Outbox.Batch batch = outbox.after(index, BATCH_ENTRIES_MAX, BATCH_BYTES_MAX);
        List<PersonalNotice> notices = new ArrayList<>();
        List<RuleChange> ruleChanges = new ArrayList<>();
        for (OutboxEntry entry : batch.entries()) {
            notices.addAll(noticesOf.apply(entry));
            RuleChange.of(entry).ifPresent(ruleChanges::add);
        }
        return new Batch(notices, ruleChanges, batch.through(), batch.after() - index);
    }

    /** Reads the pages' notices of one entry. There are none if it is no longer in the outbox. */
    public List<PersonalNotice> at(long index) {
        return outbox.after(index - 1, 1, BATCH_BYTES_MAX).entries().stream()
                .filter(entry -> entry.position().index() == index)
                .flatMap(entry -> forPages(entry).stream())
                .toList();
    }

    /** Returns the notices of one log entry that the pages show. */
    public static List<PersonalNotice> forPages(OutboxEntry entry) {
        return of(entry, false);
    }

    /** Returns all notices of one log entry, including those about users' own actions. */
    public static List<PersonalNotice> forMessages(OutboxEntry entry) {
        return of(entry, true);
    }

    private static List<PersonalNotice> of(OutboxEntry entry, boolean isForMessages) {
        List<PersonalNotice> notices = new ArrayList<>();
        Map<Integer, PersonalNotice> loanNotices = LoanNotices.of(entry);
        Set<WaitlistEntry> withdrawnOffers = entry.immediatelyWithdrawnOffers();
        for (int i = 0; i < entry.events().size(); i++) {
            var id = new NoticeId(entry.position().index(), i + 1);
            LibraryEvent event = entry.events().get(i);
            toNotice(entry, event, id, withdrawnOffers)
                    .or(() -> isForMessages ? noticeForMessagesOnly(entry, event, id) : Optional.empty())
                    .ifPresent(notices::add);
            Optional.ofNullable(loanNotices.get(i))
                    .filter(notice ->
                            isForMessages || notice.loan().orElseThrow().step().isShownOnPages())
                    .ifPresent(notices::add);
        }
        notices.addAll(RoomNotices.of(entry, isForMessages));
        if (isForMessages) {
            notices.addAll(CalendarNotices.of(entry, notices));
        }
        if (isForMessages && !notices.isEmpty()) {
            notices.replaceAll(new ReplacedReservations(entry)::addReplacedId);
            notices.replaceAll(new EntryDetails(entry)::addDetails);
        }
        if (!notices.isEmpty()) {
            notices.replaceAll(new KnownPeriods(entry)::addPeriod);
        }
        return notices;
    }

    /** Returns the notices for the website that these events would cause. Their ids have no meaning. */
    public static List<PersonalNotice> preview(Actor actor, Instant now, List<LibraryEvent> events) {
        return forPages(new OutboxEntry(new LogPosition(0, 0), now, actor, events));
    }

    private static Optional<PersonalNotice> noticeForMessagesOnly(OutboxEntry entry, LibraryEvent event, NoticeId id) {
        return event.recordChange()
                .flatMap(changed -> offerExpiredNotice(entry, changed, id)
                        .or(() -> extendedOfferNotice(entry, changed, id))
                        .or(() -> ownActionNotice(entry, changed, id))
                        .or(() -> changedStepNotice(entry, changed, id)));
    }

    private static Optional<PersonalNotice> toNotice(
            OutboxEntry entry, LibraryEvent event, NoticeId id, Set<WaitlistEntry> withdrawnOffers) {
        return switch (event) {
            case LibraryEvent.WaiterNotified notified ->
                withdrawnOffers.contains(notified.entry())
                        ? Optional.empty()
                        : Optional.of(seatFreeNotice(entry, notified.entry(), notified.seat(), notified.message(), id));
            case LibraryEvent.Changed changed
            when changed.record() instanceof Reservation reservation ->
                reservationNoticeKind(
                                changed, reservation, !entry.actor().user().equals(reservation.user()))
                        .map(kind -> reservationNotice(
                                entry,
                                reservation,
                                followsDrawWin(entry, id) ? PersonalNotice.Kind.DRAW_WON : kind,
                                id));
            case LibraryEvent.Changed changed
            when changed.record() instanceof DrawEntry drawEntry -> drawNotice(entry, changed.cause(), drawEntry, id);
            case LibraryEvent.Changed changed
            when changed.cause() == Cause.NO_SHOW_COUNTED -> suspensionNotice(entry, changed, id);
            case LibraryEvent.Changed changed
            when changed.cause() == Cause.LENT_SEAT_CLOSED -> lentSeatClosedNotice(entry, (Loan) changed.record(), id);
            case LibraryEvent.Changed changed
            when changed.cause() == Cause.OFFER_OVER || changed.cause() == Cause.OFFER_WITHDRAWN ->
                withdrawnOffers.contains(changed.before().orElseThrow())
                        ? Optional.empty()
                        : offerWithdrawnNotice(entry, changed, id).or(() -> WaitlistNotices.of(entry, changed, id));
            case LibraryEvent.Changed changed
            when changed.record() instanceof WaitlistEntry -> WaitlistNotices.of(entry, changed, id);
            case LibraryEvent.Changed changed
            when changed.record() instanceof User user -> AccountNotices.of(entry, changed, user, id);
            default -> Optional.empty();
        };
    }

    private static boolean followsDrawWin(OutboxEntry entry, NoticeId id) {
        return id.number() > 1
                && entry.events().get(id.number() - 2) instanceof LibraryEvent.Changed previous
                && previous.cause() == Cause.DRAW_WON;
    }

    private static Optional<PersonalNotice> drawNotice(
            OutboxEntry entry, Cause cause, DrawEntry drawEntry, NoticeId id) {
        return switch (cause) {
            case DRAW_LOST,
                    DRAW_REFUSED,
                    DRAW_STOPPED,
                    DRAW_CHANGED,
                    DRAW_SKIPPED,
                    DRAW_DAY_HAS_ENTRY,
                    DRAW_PARTY_WON ->
                Optional.of(new PersonalNotice(
                        id,
                        drawEntry.user(),
                        PersonalNotice.Kind.valueOf(cause.name()),
                        entry.stamp(),
                        Optional.empty(),
                        Optional.empty(),
                        skipsDay(cause) ? nextPeriodStart(entry, drawEntry, id) : Optional.empty(),
                        Optional.empty(),
                        cause == Cause.DRAW_STOPPED || cause == Cause.DRAW_DAY_HAS_ENTRY ? "" : publicReason(entry),
                        Optional.of(drawEntry.criteria().slot()),
                        Optional.empty(),
                        drawEntry.area().branch(),
                        Optional.empty()));
            default -> Optional.empty();
        };
    }

    /**
     * Returns the reason to show to a user whose request a log entry affects indirectly. The reason for new rules is a
     * note for the audit log, and the reason for a reservation or an account is meant for its own user.
     */
    static String publicReason(OutboxEntry entry) {
        boolean isPrivate = entry.events().getFirst() instanceof LibraryEvent.Changed first
                && (first.cause() == Cause.BOOKING_RULES_SET
                        || first.record() instanceof User
                        || first.record() instanceof Reservation
                                && entry.events().stream().noneMatch(PersonalNotices::changesPlace));
        return isPrivate ? "" : entry.actor().reason();
    }

    private static boolean changesPlace(LibraryEvent event) {
        return event instanceof LibraryEvent.Changed changed
                && (changed.cause() == Cause.SEAT_CHANGED || changed.cause() == Cause.OPENING_HOURS_SET);
    }

    /**
     * Returns the start of the next period that a repeating draw entry requests after a skipped day. Relies on the
     * event that reschedules the draw entry directly following the events that skip days.
     */
    private static Optional<Instant> nextPeriodStart(OutboxEntry entry, DrawEntry skipped, NoticeId id) {
        return entry.events().stream()
                .skip(id.number())
                .dropWhile(event -> event instanceof LibraryEvent.Changed changed
                        && skipsDay(changed.cause())
                        && changed.record().number() == skipped.number())
                .limit(1)
                .flatMap(event -> event.recordChange().flatMap(LibraryEvent.Changed::after).stream())
                .filter(next -> next instanceof DrawEntry && next.number() == skipped.number())
                .map(next -> ((DrawEntry) next).criteria().slot().start())
                .findFirst();
    }

    private static boolean skipsDay(Cause cause) {
        return cause == Cause.DRAW_SKIPPED || cause == Cause.DRAW_DAY_HAS_ENTRY;
    }

    private static PersonalNotice seatFreeNotice(
            OutboxEntry entry, WaitlistEntry waiting, SeatId seat, String message, NoticeId id) {
        return new PersonalNotice(
                id,
                waiting.user(),
                PersonalNotice.Kind.SEAT_FREE,
                entry.stamp(),
                Optional.empty(),
                Optional.of(seat),
                Optional.empty(),
                Optional.of(waiting.created()),
                message,
                Optional.empty(),
                Optional.empty());
    }

    /** Repeats an offer that an outage has extended, so that its user learns the new deadline. */
    private static Optional<PersonalNotice> extendedOfferNotice(
            OutboxEntry entry, LibraryEvent.Changed changed, NoticeId id) {
        return changed.cause() == Cause.OFFER_EXTENDED && changed.record() instanceof WaitlistEntry waiting
                ? waiting.offer().map(offer -> seatFreeNotice(entry, waiting, offer.seat(), "", id))
                : Optional.empty();
    }

    /** Returns the notice that a lent seat is closed. Relies on the seat's event preceding the events of its loans. */
    private static Optional<PersonalNotice> lentSeatClosedNotice(OutboxEntry entry, Loan loan, NoticeId id) {
        return entry.events().subList(0, id.number()).reversed().stream()
                .flatMap(event -> event.recordChange().stream())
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
                            seat.closureAddedSince((Seat) changed.before().orElseThrow()),
                            Optional.empty());
                });
    }

    private static PersonalNotice reservationNotice(
            OutboxEntry entry, Reservation reservation, PersonalNotice.Kind kind, NoticeId id) {
        // A deadline has no reason, and that of a guest's block or erasure, or of a report, is not for the holder.
        boolean hasNoReason = switch (kind) {
            case NO_SHOW, STAYED_AWAY, NOT_CONFIRMED, NOT_APPROVED, GUEST_DECLINED, REPORTED_BROKEN -> true;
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
                hasNoReason ? "" : entry.actor().reason(),
                Optional.empty(),
                Optional.empty());
    }

    private static Optional<PersonalNotice.Kind> reservationNoticeKind(
            LibraryEvent.Changed changed, Reservation reservation, boolean isByOtherUser) {
        return switch (changed.cause()) {
            case NO_SHOW -> Optional.of(PersonalNotice.Kind.NO_SHOW);
            case STAYED_AWAY -> Optional.of(PersonalNotice.Kind.STAYED_AWAY);
            case TIME_ZONE_CHANGED -> Optional.of(PersonalNotice.Kind.CHANGED);
            case ACCESSIBILITY_LOST -> Optional.of(PersonalNotice.Kind.ACCESSIBILITY_LOST);
            case ROOM_TOO_SMALL -> Optional.of(PersonalNotice.Kind.ROOM_TOO_SMALL);
            case REPORTED_BROKEN -> Optional.of(PersonalNotice.Kind.REPORTED_BROKEN);
            case GIVEN_AGAIN -> Optional.of(PersonalNotice.Kind.SEAT_RESTORED);
            case NO_SHOW_WITHDRAWN ->
                reservation.isContinued() ? Optional.empty() : Optional.of(PersonalNotice.Kind.NO_SHOW_WITHDRAWN);
            case UNDONE ->
                isByOtherUser && changed.before().isEmpty()
                        ? Optional.of(PersonalNotice.Kind.RESERVED)
                        : Optional.empty();
            case NOT_CONFIRMED, NOT_APPROVED, APPROVED, APPROVAL_REFUSED, GUEST_DECLINED, REPORTED_EMPTY ->
                Optional.of(PersonalNotice.Kind.valueOf(changed.cause().name()));
            case GUEST_CONFIRMED ->
                RoomNotices.isLastConfirmation(changed)
                        ? Optional.of(PersonalNotice.Kind.GUESTS_CONFIRMED)
                        : Optional.empty();
            case RESERVED -> isByOtherUser ? Optional.of(PersonalNotice.Kind.RESERVED) : Optional.empty();
            case PARTY_CHANGED ->
                isByOtherUser && changesPendingState(changed)
                        ? Optional.of(PersonalNotice.Kind.CHANGED)
                        : Optional.empty();
            case CANCELLED -> isByOtherUser ? Optional.of(PersonalNotice.Kind.CANCELLED) : Optional.empty();
            case EXTENDED, SHORTENED, ENDED -> {
                PersonalNotice.Kind kind = reservation.status().occupiesSeat()
                        ? PersonalNotice.Kind.CHANGED
                        : PersonalNotice.Kind.CANCELLED;
                yield isByOtherUser ? Optional.of(kind) : Optional.empty();
            }
            // A move produces two events. Use the new reservation's event, which has the new seat.
            case MOVED ->
                isByOtherUser && changed.before().isEmpty() ? Optional.of(PersonalNotice.Kind.MOVED) : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static boolean changesPendingState(LibraryEvent.Changed changed) {
        return ((Reservation) changed.before().orElseThrow()).isPending()
                != ((Reservation) changed.record()).isPending();
    }

    /** Returns the notice for an expired offer. Offers withdrawn by staff produce different notices. */
    private static Optional<PersonalNotice> offerExpiredNotice(
            OutboxEntry entry, LibraryEvent.Changed changed, NoticeId id) {
        if (changed.cause() != Cause.OFFER_OVER || ((WaitlistEntry) changed.record()).isQueued()) {
            return Optional.empty();
        }
        return changed.before()
                .flatMap(before -> ((WaitlistEntry) before).offer())
                .filter(offer -> !offer.isStanding() && !offer.until().isAfter(entry.stamp()))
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
                        ((WaitlistEntry) changed.before().orElseThrow()).periodOrStart(),
                        Optional.empty()));
    }

    /**
     * Returns the notice that a reservation has got another deadline without its holder's doing, as when a gate starts
     * a break, or an outage postpones a check-in. A check-in that no longer carries over is told whoever caused it.
     */
    private static Optional<PersonalNotice> changedStepNotice(
            OutboxEntry entry, LibraryEvent.Changed changed, NoticeId id) {
        return changed.before().orElse(null) instanceof Reservation before
                        && changed.after().orElse(null) instanceof Reservation after
                        && changed.cause() != Cause.MESSAGE_DELAYED // the delayed message states the new deadline
                        && ownDeadline(after).isPresent()
                        && (changed.cause() == Cause.CHECK_IN_NEEDED
                                || !entry.actor().user().equals(after.user())
                                        && !ownDeadline(after).equals(ownDeadline(before)))
                ? Optional.of(PersonalNotice.of(
                        id, after.user(), PersonalNotice.Kind.NEXT_STEP_CHANGED, entry.stamp(), after))
                : Optional.empty();
    }

    private static Optional<Instant> ownDeadline(Reservation reservation) {
        return reservation.isAway() || reservation.status() == Reservation.Status.CONFIRMED && !reservation.isPending()
                ? Policy.DEFAULT.seatReleaseTime(reservation)
                : Optional.empty();
    }

    /**
     * Returns the notice of a user's own change to a reservation. A check-in counts as the user's own action,
     * regardless of who recorded it.
     */
    private static Optional<PersonalNotice> ownActionNotice(
            OutboxEntry entry, LibraryEvent.Changed changed, NoticeId id) {
        boolean isCheckIn = changed.cause() == Cause.CHECKED_IN || changed.cause() == Cause.SAT_DOWN;
        return changed.record() instanceof Reservation reservation
                        && (isCheckIn || entry.actor().user().equals(reservation.user()))
                ? ownActionKind(changed).map(kind -> reservationNotice(entry, reservation, kind, id))
                : Optional.empty();
    }

    private static Optional<PersonalNotice.Kind> ownActionKind(LibraryEvent.Changed changed) {
        return switch (changed.cause()) {
            case RESERVED -> Optional.of(PersonalNotice.Kind.OWN_RESERVED);
            case EXTENDED, SHORTENED -> Optional.of(PersonalNotice.Kind.OWN_CHANGED);
            case CANCELLED -> Optional.of(PersonalNotice.Kind.OWN_CANCELLED);
            case PARTY_CHANGED ->
                changesPendingState(changed) ? Optional.of(PersonalNotice.Kind.OWN_CHANGED) : Optional.empty();
            case CHECKED_IN, SAT_DOWN -> Optional.of(PersonalNotice.Kind.OWN_CHECKED_IN);
            // A check-out before the start cancels the reservation.
            case ENDED ->
                Optional.of(
                        ((Reservation) changed.record()).status().occupiesSeat()
                                ? PersonalNotice.Kind.OWN_CHECKED_OUT
                                : PersonalNotice.Kind.OWN_CANCELLED);
            // Only the new reservation produces a notice. Its calendar event replaces the event of the old reservation.
            case MOVED, UNDONE ->
                changed.before().isEmpty() ? Optional.of(PersonalNotice.Kind.OWN_RESERVED) : Optional.empty();
            default -> Optional.empty();
        };
    }

    /**
     * Returns the notice that an offer was withdrawn and the user is waiting again. For offers that expire, see
     * {@link #offerExpiredNotice}.
     */
    private static Optional<PersonalNotice> offerWithdrawnNotice(
            OutboxEntry entry, LibraryEvent.Changed changed, NoticeId id) {
        var before = (WaitlistEntry) changed.before().orElseThrow();
        var after = (WaitlistEntry) changed.record();
        boolean losesOffer =
                before.offer().isPresent() && (after.notified().isEmpty() || changed.cause() == Cause.OFFER_WITHDRAWN);
        if (!losesOffer || WaitlistNotices.marksUnsatisfiable(entry, after)) {
            return Optional.empty();
        }
        return before.offer()
                .filter(offer -> offer.slot().end().isAfter(entry.stamp()))
                .map(offer -> new PersonalNotice(
                        id,
                        after.user(),
                        PersonalNotice.Kind.WAITS_ON,
                        entry.stamp(),
                        Optional.empty(),
                        Optional.of(offer.seat()),
                        Optional.empty(),
                        Optional.empty(),
                        publicReason(entry),
                        before.periodOrStart(),
                        Optional.empty()));
    }

    private static Optional<PersonalNotice> suspensionNotice(
            OutboxEntry entry, LibraryEvent.Changed changed, NoticeId id) {
        AccountDetails before = ((User) changed.before().orElseThrow()).details();
        var user = (User) changed.record();
        return user.details().penalties().stream()
                .filter(each -> each.activeSuspensionEnd(entry.stamp()).isPresent()
                        && !each.pausedUntil()
                                .equals(before.penalties(each.place()).pausedUntil()))
                .findFirst()
                .map(penalties -> new PersonalNotice(
                        id,
                        user.id(),
                        penalties.isLocal() ? PersonalNotice.Kind.PAUSED_HERE : PersonalNotice.Kind.PAUSED,
                        entry.stamp(),
                        Optional.empty(),
                        Optional.empty(),
                        penalties.pausedUntil(),
                        Optional.empty(),
                        penalties.place().area().isEmpty()
                                ? penalties.place().branch()
                                : penalties.place().area(),
                        Optional.empty(),
                        Optional.empty()));
    }
}
