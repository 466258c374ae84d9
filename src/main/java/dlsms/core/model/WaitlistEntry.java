package dlsms.core.model;

import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user's place on the waitlist, for one seat or for any seat in a branch.
 *
 * @param seat the requested seat, or empty for any seat in {@code branch}
 * @param branch the requested branch, or the requested seat's branch
 * @param desired the requested time, or empty for any time
 * @param end the end of the requested period, or empty if only the moment {@code desired} matters
 * @param notified when the user was notified of a free seat, or empty if still waiting
 * @param offer the user's offer, present while it is open
 * @param area the requested area if no seat is given; empty for any area
 * @param requirements present if the entry results from a {@link SeatCriteria} that no seat matched
 */
public record WaitlistEntry(
        WaitlistId id,
        UserId user,
        Optional<SeatId> seat,
        String branch,
        Optional<Instant> desired,
        Optional<Instant> end,
        Instant created,
        Optional<Instant> notified,
        Optional<Offer> offer,
        String area,
        Optional<SeatRequirements> requirements,
        Kind kind,
        Optional<WaitlistMark> mark)
        implements StateRecord {

    /** How the entry came about. */
    public enum Kind {
        PLAIN,
        /** Known not to come from the original system's API; see {@link #getsStandingOffers}. */
        KEEPS_POSITION,
        /** Replaces a seat that the library took after the daily draw, and comes before all other entries. */
        DISPLACED
    }

    /** Creates an entry that accepts every kind of seat. */
    public WaitlistEntry(
            WaitlistId id,
            UserId user,
            Optional<SeatId> seat,
            String branch,
            Optional<Instant> desired,
            Optional<Instant> end,
            Instant created,
            Optional<Instant> notified,
            Optional<Offer> offer,
            String area) {
        this(id, user, seat, branch, desired, end, created, notified, offer, area, Optional.empty());
    }

    /** Creates a plain entry. */
    public WaitlistEntry(
            WaitlistId id,
            UserId user,
            Optional<SeatId> seat,
            String branch,
            Optional<Instant> desired,
            Optional<Instant> end,
            Instant created,
            Optional<Instant> notified,
            Optional<Offer> offer,
            String area,
            Optional<SeatRequirements> requirements) {
        this(id, user, seat, branch, desired, end, created, notified, offer, area, requirements, Kind.PLAIN);
    }

    /** Creates an entry without a mark. */
    public WaitlistEntry(
            WaitlistId id,
            UserId user,
            Optional<SeatId> seat,
            String branch,
            Optional<Instant> desired,
            Optional<Instant> end,
            Instant created,
            Optional<Instant> notified,
            Optional<Offer> offer,
            String area,
            Optional<SeatRequirements> requirements,
            Kind kind) {
        this(
                id,
                user,
                seat,
                branch,
                desired,
                end,
                created,
                notified,
                offer,
                area,
                requirements,
                kind,
                Optional.empty());
    }

    @Override
    public int number() {
        return id.value();
    }

    /** Returns a copy that is marked as notified at {@code moment}. */
    public WaitlistEntry withNotifiedAt(Instant moment) {
        return new WaitlistEntry(
                id,
                user,
                seat,
                branch,
                desired,
                end,
                created,
                Optional.of(moment),
                Optional.empty(),
                area,
                requirements,
                kind);
    }

    public WaitlistEntry with(Optional<Offer> next) {
        return new WaitlistEntry(
                id, user, seat, branch, desired, end, created, notified, next, area, requirements, kind, mark);
    }

    public WaitlistEntry withMark(Optional<WaitlistMark> next) {
        return new WaitlistEntry(
                id, user, seat, branch, desired, end, created, notified, offer, area, requirements, kind, next);
    }

    public Optional<WaitlistMark.Skipped> skipped() {
        return mark.orElse(null) instanceof WaitlistMark.Skipped skipped ? Optional.of(skipped) : Optional.empty();
    }

    public Optional<WaitlistMark.Turn> turn() {
        return mark.orElse(null) instanceof WaitlistMark.Turn turn ? Optional.of(turn) : Optional.empty();
    }

    /** Returns whether the user has an offer, or a turn before the next user is told. */
    public boolean hasOfferOrTurn() {
        return offer.isPresent() || turn().isPresent();
    }

    /** Returns when the entry expires if nothing else happens. An open offer must end first. */
    public Optional<Instant> expiryTime() {
        if (offer.isPresent() || mark.orElse(null) instanceof WaitlistMark.Expired) {
            return Optional.empty();
        }
        if (notified.isPresent()) {
            return requirements.isPresent() ? end : Optional.empty();
        }
        return lastMoment().filter(created::isBefore);
    }

    /** Returns when the entry expires or its mark is due. */
    public Optional<Instant> dueTime() {
        return Stream.concat(expiryTime().stream(), mark.flatMap(WaitlistMark::dueTime).stream())
                .min(Instant::compareTo);
    }

    /** Returns a copy that waits for another period. */
    public WaitlistEntry withPeriod(Slot span) {
        return new WaitlistEntry(
                id,
                user,
                seat,
                branch,
                Optional.of(span.start()),
                Optional.of(span.end()),
                created,
                notified,
                offer,
                area,
                requirements,
                kind,
                mark);
    }

    /** Returns whether both entries are for the same user, seats and time. */
    public boolean isSameRequest(WaitlistEntry other) {
        return user.equals(other.user)
                && seat.equals(other.seat)
                && branch.equals(other.branch)
                && area.equals(other.area)
                && desired.equals(other.desired)
                && end.equals(other.end)
                && requirements.equals(other.requirements);
    }

    /** Returns whether the seat is in the requested branch and area. */
    public boolean isForPlaceOf(Seat candidate) {
        return branch.equals(candidate.branch()) && (area.isEmpty() || area.equals(candidate.area()));
    }

    /** Returns whether the seat meets the entry's requirements. */
    public boolean accepts(Seat candidate) {
        return requirements.isEmpty() || requirements.get().areMetBy(candidate);
    }

    /** Returns the requested period, or empty if the entry lacks a start or an end. */
    public Optional<Slot> requestedPeriod() {
        return desired.flatMap(start -> end.map(until -> new Slot(start, until)));
    }

    /**
     * Returns whether the entry gets standing offers where the rules set no time for offers. Otherwise it is used up by
     * one notification, as the clients of the original system expect. Their API has neither periods nor areas.
     */
    public boolean getsStandingOffers() {
        return kind != Kind.PLAIN || end.isPresent() || !area.isEmpty();
    }

    /** Returns whether the entry has its position in the queue, and keeps it if its user does nothing. */
    public boolean isQueued() {
        return notified.isEmpty() || offer.filter(Offer::keepsPosition).isPresent();
    }

    /** Returns the end of the requested period, or the requested moment. Empty if any time will do. */
    public Optional<Instant> lastMoment() {
        return end.or(() -> desired);
    }

    /** Returns whether the entry waits or has an offer, for a time that has not passed. */
    public boolean isOpenAt(Instant now) {
        return (notified.isEmpty() || offer.isPresent())
                && lastMoment().stream().allMatch(now::isBefore);
    }

    public boolean isDisplaced() {
        return kind == Kind.DISPLACED;
    }

    /** Returns the size of the party, or 1 if it is unknown. */
    public int people() {
        return requirements.map(SeatRequirements::people).orElse(1);
    }

    /** Returns when the user's reservation would start if this time were offered. */
    public Instant startIn(Slot freeSlot) {
        return desired.filter(freeSlot.start()::isBefore).orElse(freeSlot.start());
    }

    /** Returns the requested period. If the entry has no end, returns only the start, which its offer may supply. */
    public Optional<Slot> periodOrStart() {
        return requestedPeriod()
                .or(() -> offer.map(open -> startIn(open.slot()))
                        .or(() -> desired)
                        .map(start -> new Slot(start, start)));
    }

    /** Returns a copy that is waiting again, without a notification or an offer. */
    public WaitlistEntry asWaiting() {
        return new WaitlistEntry(
                id,
                user,
                seat,
                branch,
                desired,
                end,
                created,
                Optional.empty(),
                Optional.empty(),
                area,
                requirements,
                kind);
    }
}
