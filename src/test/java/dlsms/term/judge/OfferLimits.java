package dlsms.term.judge;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Offer;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a seat would exceed a waiting user's limits if their other offers were reservations. */
final class OfferLimits {

    private final Observations observations;
    private final UserId user;
    private final Held wanted;
    private final List<Held> offers;

    /** The time that a reservation, a meeting or an offer holds. */
    private record Held(SeatId seat, Slot slot) {}

    private OfferLimits(Observations observations, WaitlistEntry entry, Held wanted) {
        this.observations = observations;
        this.user = entry.user();
        this.wanted = wanted;
        this.offers = observations.state.waitlistOf(user).stream()
                .filter(other -> !other.id().equals(entry.id()))
                .flatMap(other -> other.offer().stream())
                .filter(offer -> !offer.isPassedOn() && offer.slot().end().isAfter(observations.now()))
                .map(this::held)
                .toList();
    }

    private Held held(Offer offer) {
        return new Held(offer.seat(), offer.slot().from(observations.now()));
    }

    static boolean areExceeded(Observations observations, WaitlistEntry entry, SeatId seat, Slot slot) {
        var limits = new OfferLimits(observations, entry, new Held(seat, slot));
        return !limits.offers.isEmpty()
                && (limits.exceedsSeatsAtATime()
                        || limits.exceedsOpenReservations()
                        || limits.exceedsHeldTime()
                        || limits.leavesNoGap()
                        || Quota.ALL.stream().anyMatch(limits::exceeds));
    }

    /** The strictest limit of all the seats that are held at one moment applies. */
    private boolean exceedsSeatsAtATime() {
        List<Held> all = new ArrayList<>(offers);
        all.add(wanted);
        openReservations().forEach(all::add);
        observations.state.parties().confirmedBy(user).forEach(room -> all.add(new Held(room.seat(), room.slot())));
        return all.stream()
                .map(each -> each.slot().start())
                .filter(moment -> wanted.slot().contains(moment)
                        && offers.stream().anyMatch(offer -> offer.slot().contains(moment)))
                .map(moment -> all.stream()
                        .filter(each -> each.slot().contains(moment))
                        .toList())
                .anyMatch(concurrent -> concurrent.stream()
                        .anyMatch(each ->
                                concurrent.size() > settings(each).upperLimit(BookingRule.SEATS_AT_A_TIME_MAX)));
    }

    private boolean exceedsOpenReservations() {
        BookingRule limit = BookingRule.OPEN_RESERVATIONS_MAX;
        return under(limit, Stream.concat(offers.stream(), openReservations())).count()
                >= settings(wanted).upperLimit(limit);
    }

    private boolean exceedsHeldTime() {
        BookingRule limit = BookingRule.OPEN_MINUTES_MAX;
        Duration held = under(limit, Stream.concat(offers.stream(), openReservations()))
                .map(each -> each.slot().from(observations.now()).length())
                .reduce(wanted.slot().length(), Duration::plus);
        return held.compareTo(Duration.ofMinutes(settings(wanted).upperLimit(limit))) > 0;
    }

    private boolean leavesNoGap() {
        return settings(wanted)
                .positiveValue(BookingRule.GAP_MINUTES)
                .map(Duration::ofMinutes)
                .map(gap -> new Slot(
                        wanted.slot().start().minus(gap), wanted.slot().end().plus(gap)))
                .filter(padded -> under(BookingRule.GAP_MINUTES, offers.stream())
                        .anyMatch(offer -> offer.slot().overlaps(padded)))
                .isPresent();
    }

    private boolean exceeds(Quota quota) {
        Usage usage = observations.usage;
        return quota.momentsOf(wanted.slot()).stream()
                .flatMap(moment -> usage.window(quota, user, wanted.seat(), moment).stream())
                .anyMatch(window -> {
                    List<Usage.Use> uses = new ArrayList<>(usage.uses(window));
                    Stream.concat(offers.stream(), Stream.of(wanted))
                            .forEach(each -> usage.possibleUse(window, uses.size(), each.seat(), each.slot())
                                    .ifPresent(uses::add));
                    return usage.exceeds(window, uses, true);
                });
    }

    private Stream<Held> openReservations() {
        return observations.state.reservationsOf(user).stream()
                .filter(each -> each.status().isOpen() && each.slot().end().isAfter(observations.now()))
                .map(each -> new Held(each.seat(), each.slot()));
    }

    /** Keeps what takes the limit from the same rules as the wanted seat. */
    private Stream<Held> under(BookingRule limit, Stream<Held> held) {
        Optional<BookingRules> source = source(limit, wanted);
        return held.filter(each -> source.isPresent() && source(limit, each).equals(source));
    }

    private Optional<BookingRules> source(BookingRule limit, Held held) {
        return observations.source(limit, user, held.seat(), held.slot().start());
    }

    private BookingRules settings(Held held) {
        return observations.settings(user, held.seat(), held.slot().start());
    }
}
