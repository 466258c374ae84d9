package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.QuotaCharge;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The judge's own count of what each user has used of a quota, as docs/reference/rules.md describes it. */
final class Usage {

    /** Gives a part of a stay a number that no other stay has. */
    private static final int SEPARATE_STAY_OFFSET = 1 << 30;

    private final Observations observations;
    private final Map<ReservationId, Instant> exemptUntil = new HashMap<>();
    private final Map<ReservationId, Ending> endings = new HashMap<>();

    /** For each quota, the reservations whose stay went on under another value of it, and may count twice. */
    private final Map<Quota, Set<ReservationId>> leftQuota = new EnumMap<>(Quota.class);

    /** The day of a finished reservation and its rules, as they were when it ended. */
    private record Ending(
            LocalDate day, LocalDate openingDay, BookingRules settings, Instant time, boolean byNewHours) {}

    /** One day, week, month or term of a user's quota, under the rules that apply at {@code moment}. */
    record Window(Quota quota, UserId user, Instant moment, BookingRules source, LocalDate firstDay, Slot time) {

        boolean includes(Slot slot) {
            return quota.period.isPresent() ? time.contains(slot.start()) : time.overlaps(slot);
        }

        /** Returns the microseconds or the number of stays that the quota allows. */
        long max() {
            return quota.limitsTime ? Micros.ofMinutes(source.get(quota.rule)) : source.get(quota.rule);
        }

        /** Adds up uses, in the unit of {@link #max}. */
        long total(Stream<Use> uses) {
            return quota.limitsTime
                    ? uses.mapToLong(use -> micros(use.slot())).sum()
                    : uses.map(Use::stay).distinct().count();
        }

        private long micros(Slot slot) {
            if (quota.period.isPresent()) {
                return Micros.ofMinutes((int) slot.length().toMinutes());
            }
            return time.overlaps(slot) ? slot.intersection(time).lengthMicros() : 0;
        }
    }

    /** @param doubt why the manual leaves open whether this use counts */
    record Use(ReservationId stay, Slot slot, Optional<Exemption> doubt) {}

    Usage(Observations observations) {
        this.observations = observations;
        Quota.ALL.forEach(quota -> leftQuota.put(quota, new HashSet<>()));
    }

    void record(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation each = change.record();
            if (each.status() == Reservation.Status.COMPLETED) {
                LocalDate day =
                        observations.calendar(each.seat()).day(each.slot().start());
                endings.putIfAbsent(
                        each.id(),
                        new Ending(
                                day,
                                openingDay(each),
                                observations.settings(each),
                                step.time(),
                                !step.changes(OpeningHours.class).isEmpty()));
                step.added(Reservation.class).stream()
                        .filter(next -> next.stayId().equals(each.stayId()))
                        .forEach(next -> recordContinuation(each, next));
            }
        }
    }

    private void recordContinuation(Reservation part, Reservation next) {
        Quota.ALL.stream()
                .filter(quota -> quota.period.isPresent() && !quota.limitsTime)
                .filter(quota -> !observations.source(quota.rule, part).equals(observations.source(quota.rule, next)))
                .forEach(quota -> leftQuota.get(quota).add(part.id()));
    }

    /** Notes until when the library may leave a reservation uncounted. */
    void allowExemption(Reservation reservation, Instant until) {
        exemptUntil.put(reservation.id(), until);
    }

    Optional<Instant> exemptionOf(ReservationId reservation) {
        return Optional.ofNullable(exemptUntil.get(reservation));
    }

    /** Returns the window around a moment, if the quota applies then. */
    Optional<Window> window(Quota quota, UserId user, SeatId seat, Instant moment) {
        return observations.source(quota.rule, user, seat, moment).map(source -> {
            Calendar calendar = observations.calendar(seat);
            RuleTerms.Days days = quota.daysContaining(calendar.day(moment), observations.settings(user, seat, moment));
            var time = new Slot(
                    calendar.startOfDay(days.first()),
                    calendar.startOfDay(days.last().plusDays(1)));
            return new Window(quota, user, moment, source, days.first(), time);
        });
    }

    /** Returns the reservations, meetings and charges in the window, including the stays that were taken away. */
    List<Use> uses(Window window) {
        List<Use> uses = new ArrayList<>();
        // A new time zone can move a reservation out of the window in which it was counted.
        var near = new Slot(
                window.time().start().minus(Duration.ofDays(1)),
                window.time().end().plus(Duration.ofDays(1)));
        for (Reservation each : observations.reservationsOf(window.user())) {
            if (each.slot().overlaps(near)
                    && each.status().occupiesSeat()
                    && each.user().equals(window.user())) {
                ownUse(window, each).ifPresent(uses::add);
            }
        }
        observations
                .state
                .parties()
                .confirmedBy(window.user())
                .filter(room -> window.includes(room.slot())
                        && observations
                                .settings(
                                        window.user(), room.seat(), room.slot().start())
                                .isEnabled(BookingRule.LIMITS_FOR_GUESTS))
                .forEach(room -> use(
                                window,
                                room.stayId(),
                                room.seat(),
                                room.slot(),
                                room.details().interrupted())
                        .ifPresent(uses::add));
        for (QuotaCharge each :
                observations.accountDetails(window.user()).history().charges()) {
            if (window.includes(each.slot())) {
                BookingRule rule = each.asGuest() ? BookingRule.LIMITS_FOR_GUESTS : BookingRule.NO_SHOWS_USE_QUOTA;
                use(window, each.stay(), each.seat(), each.slot(), each.interrupted())
                        .map(use ->
                                observations.state.rules().isSet(rule) ? use : underOtherRules(use.stay(), use.slot()))
                        .ifPresent(uses::add);
            }
        }
        return uses;
    }

    /**
     * Returns what a reservation that doesn't exist yet would use.
     *
     * @param number tells it apart from other such reservations
     */
    Optional<Use> possibleUse(Window window, int number, SeatId seat, Slot slot) {
        return window.includes(slot)
                ? use(window, new ReservationId(Integer.MAX_VALUE - number), seat, slot, false)
                : Optional.empty();
    }

    private Optional<Use> ownUse(Window window, Reservation own) {
        Slot counted = countedPart(own);
        if (own.details().uncounted() && counted.lengthMicros() == 0) {
            return Optional.empty();
        }
        ReservationId stay = leftQuota.get(window.quota()).contains(own.id())
                ? new ReservationId(SEPARATE_STAY_OFFSET + own.id().value())
                : own.stayId();
        if (hasEndedUnderOtherRules(window, own)) {
            return Optional.of(underOtherRules(stay, counted));
        }
        return window.includes(own.slot())
                ? use(window, stay, own.seat(), own.slot(), own.isContinued())
                        .map(use -> new Use(use.stay(), counted, use.doubt()))
                : Optional.empty();
    }

    /** Returns the time that counts: all but what the page shows as exempt, as far as the library may exempt it. */
    Slot countedPart(Reservation own) {
        Instant shown =
                own.details().uncounted() ? own.slot().end() : own.countedSlot().start();
        Instant allowed = exemptUntil.getOrDefault(own.id(), Instant.MAX);
        return own.slot().from(shown.isBefore(allowed) ? shown : allowed);
    }

    private boolean hasEndedUnderOtherRules(Window window, Reservation own) {
        Ending ending = endings.get(own.id());
        if (ending == null || window.quota().period.isEmpty()) {
            return false;
        }
        boolean wasLimited = window.quota().period.get().isLimitedBy(ending.settings());
        boolean wasCounted = wasLimited
                && window.quota()
                        .daysContaining(ending.day(), ending.settings())
                        .first()
                        .equals(window.firstDay());
        if (ending.time().isAfter(observations.settingsChangedAt())) {
            // Its place may begin weeks or terms on other days.
            return wasLimited && !wasCounted && window.includes(own.slot());
        }
        return ending.byNewHours()
                || wasCounted != window.includes(own.slot())
                || wasCounted && !ending.openingDay().equals(openingDay(own))
                || wasCounted
                        && window.source().since().get(window.quota().rule).isAfter(ending.time());
    }

    private LocalDate openingDay(Reservation reservation) {
        return observations
                .calendar(reservation.seat())
                .openingDay(reservation.slot().start());
    }

    private Optional<Use> use(Window window, ReservationId stay, SeatId seat, Slot slot, boolean isChanged) {
        Quota quota = window.quota();
        if (quota.period.isEmpty()) {
            if (!observations.isUnder(window.source(), quota.rule, window.user(), seat, window.moment())) {
                return Optional.empty();
            }
        } else if (!observations
                .source(quota.rule, window.user(), seat, slot.start())
                .equals(Optional.of(window.source()))) {
            return dependsOnDates(quota) ? Optional.of(underOtherRules(stay, slot)) : Optional.empty();
        }
        boolean isDoubtful = !quota.limitsTime && (isChanged || observations.wasInterruptedByLibrary(stay));
        return Optional.of(new Use(stay, slot, isDoubtful ? Optional.of(Exemption.STAY_CHANGED) : Optional.empty()));
    }

    private boolean dependsOnDates(Quota quota) {
        return observations.state.rules().all().stream()
                .anyMatch(each -> each.has(quota.rule) && each.terms().days().isPresent());
    }

    private static Use underOtherRules(ReservationId stay, Slot slot) {
        return new Use(stay, slot, Optional.of(Exemption.USED_UNDER_OTHER_RULES));
    }

    /**
     * Returns whether the uses exceed the quota. A stay that was taken away counts only with its time.
     *
     * @param inDoubt the answer if it depends on doubtful uses
     */
    boolean exceeds(Window window, List<Use> uses, boolean inDoubt) {
        List<Use> counted = uses.stream()
                .filter(use -> window.quota().limitsTime || !observations.losses.contains(use.stay()))
                .toList();
        if (window.total(counted.stream()) <= window.max()) {
            return false;
        }
        if (window.total(counted.stream().filter(use -> use.doubt().isEmpty())) > window.max()) {
            return true;
        }
        counted.stream()
                .flatMap(use -> use.doubt().stream())
                .distinct()
                .forEach(doubt -> observations.excuses(doubt, true));
        return inDoubt;
    }
}
