package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The historical data about a user that the rules need, other than no-shows.
 *
 * @param uses the quota usage in the most recent periods, ordered by kind of period and then by time
 * @param pauses the suspensions of the last year; recorded only if the booking rules make repeated suspensions longer
 * @param suspensionCauses the no-shows that caused the latest suspension. They are kept so that the suspension can be
 *     lifted if a delayed proof of presence disproves one of them
 * @param passage the most recent relevant passage through a gate
 * @param localPenalties the penalties that apply only to a branch or area, ordered by place
 * @param charges the no-shows and meetings that count towards the user's quotas, oldest first
 * @param problemReportTimes when the user last reported seats as occupied or broken, oldest first
 * @param missedMeetings the latest missed room reservations that the user had confirmed as a guest
 * @param formerGroups the groups that were the user's first, oldest first, in which reports count their earlier use
 */
public record AccountHistory(
        List<PeriodUsage> uses,
        List<Slot> pauses,
        List<Instant> suspensionCauses,
        Optional<Passage> passage,
        AccountLifecycle lifecycle,
        List<Penalties> localPenalties,
        List<QuotaCharge> charges,
        DrawPriority drawPriority,
        List<Instant> problemReportTimes,
        List<MissedMeeting> missedMeetings,
        List<FormerGroup> formerGroups) {

    public static final AccountHistory NONE = new AccountHistory(
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            AccountLifecycle.UNKNOWN,
            List.of(),
            List.of(),
            DrawPriority.NONE,
            List.of(),
            List.of(),
            List.of());

    /**
     * The maximum number of academic terms for which usage is kept. Several terms can be in progress at once, because
     * branches and areas may start them on different days.
     */
    private static final int TERMS_MAX = 4;

    private static final int MISSED_MEETINGS_MAX = 4;

    private static final int FORMER_GROUPS_MAX = 20;

    /**
     * A missed room reservation that the user had confirmed as a guest. It is recorded in the guest's account, because
     * past reservations can be looked up only by host, not by guest.
     */
    public record MissedMeeting(ReservationId id, Instant end) {}

    /** @param group empty if the user had none */
    public record FormerGroup(String group, Instant until) {}

    public AccountHistory {
        drawPriority = Defaults.shared(drawPriority, DrawPriority.NONE);
        uses = List.copyOf(uses);
        pauses = List.copyOf(pauses);
        suspensionCauses = List.copyOf(suspensionCauses);
        localPenalties = List.copyOf(localPenalties);
        charges = List.copyOf(charges);
        problemReportTimes = List.copyOf(problemReportTimes);
        missedMeetings = List.copyOf(missedMeetings);
        formerGroups = List.copyOf(formerGroups);
    }

    /** Returns the usage in the period whose first day is {@code firstDay}. */
    public Optional<PeriodUsage> findUsage(QuotaPeriod period, LocalDate firstDay) {
        for (PeriodUsage each : uses) {
            if (each.period() == period && each.firstDay().equals(firstDay)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    public Stream<PeriodUsage> uses(QuotaPeriod period) {
        return uses.stream().filter(each -> each.period() == period);
    }

    /** Returns a copy with the usage added to its period. The counts of earlier periods are dropped. */
    public AccountHistory with(PeriodUsage addedUsage) {
        var usageByFirstDay = new TreeMap<LocalDate, PeriodUsage>();
        Stream.concat(uses(addedUsage.period()), Stream.of(addedUsage))
                .forEach(each -> usageByFirstDay.merge(each.firstDay(), each, PeriodUsage::plus));
        if (addedUsage.period() == QuotaPeriod.WEEK) {
            // Keep every week that overlaps the latest week. Weeks can overlap, because branches and areas may start
            // them on different weekdays.
            usageByFirstDay.headMap(usageByFirstDay.lastKey().minusDays(6)).clear();
        } else if (usageByFirstDay.size() > (addedUsage.period() == QuotaPeriod.TERM ? TERMS_MAX : 1)) {
            usageByFirstDay.pollFirstEntry();
        }
        List<PeriodUsage> all = QuotaPeriod.ALL.stream()
                .flatMap(period -> period == addedUsage.period() ? usageByFirstDay.values().stream() : uses(period))
                .toList();
        return copyWith(copy -> copy.uses = all);
    }

    public AccountHistory withSuspensions(List<Slot> recent, List<Instant> latestCauses) {
        return copyWith(copy -> {
            copy.pauses = recent;
            copy.suspensionCauses = latestCauses;
        });
    }

    /** Replaces the penalties of a branch or area. */
    AccountHistory with(Penalties local) {
        List<Penalties> all = Stream.concat(
                        localPenalties.stream().filter(each -> !each.place().equals(local.place())), Stream.of(local))
                .filter(each -> !each.equals(Penalties.none(each.place())))
                .sorted(Comparator.comparing(Penalties::place))
                .toList();
        return copyWith(copy -> copy.localPenalties = all);
    }

    public AccountHistory withCharges(List<QuotaCharge> value) {
        return copyWith(copy -> copy.charges = value);
    }

    public AccountHistory with(DrawPriority value) {
        return copyWith(copy -> copy.drawPriority = value);
    }

    public AccountHistory withProblemReportTimes(List<Instant> value) {
        return copyWith(copy -> copy.problemReportTimes = value);
    }

    /** Adds a missed meeting, and forgets the oldest one if there are too many. */
    public AccountHistory with(MissedMeeting missed) {
        return copyWith(copy -> copy.missedMeetings = append(missedMeetings, missed, MISSED_MEETINGS_MAX));
    }

    /** Adds a former group, and forgets the oldest one if there are too many. */
    public AccountHistory with(FormerGroup former) {
        return copyWith(copy -> copy.formerGroups = append(formerGroups, former, FORMER_GROUPS_MAX));
    }

    private static <T> List<T> append(List<T> items, T item, int sizeMax) {
        return Stream.concat(items.stream(), Stream.of(item))
                .skip(Math.max(0, items.size() + 1 - sizeMax))
                .toList();
    }

    /** Returns the missed meetings that end after the given arrival time. */
    public Stream<ReservationId> missedMeetingsAt(Instant arrival) {
        return missedMeetings.stream()
                .filter(each -> arrival.isBefore(each.end()))
                .map(MissedMeeting::id);
    }

    /** Returns the number of daily draws lost since the last win. */
    public int drawLosses() {
        return drawPriority.totalLosses();
    }

    /** Returns a copy without suspensions, local no-shows, and charges for missed reservations. */
    public AccountHistory withoutPenalties() {
        return copyWith(copy -> {
            copy.pauses = List.of();
            copy.suspensionCauses = List.of();
            copy.localPenalties = List.of();
            copy.charges = charges.stream().filter(QuotaCharge::asGuest).toList();
        });
    }

    public AccountHistory with(Passage newest) {
        return copyWith(copy -> copy.passage = Optional.of(newest));
    }

    AccountHistory with(AccountLifecycle value) {
        return copyWith(copy -> copy.lifecycle = value);
    }

    private AccountHistory copyWith(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return new AccountHistory(
                copy.uses,
                copy.pauses,
                copy.suspensionCauses,
                copy.passage,
                copy.lifecycle,
                copy.localPenalties,
                copy.charges,
                copy.drawPriority,
                copy.problemReportTimes,
                copy.missedMeetings,
                copy.formerGroups);
    }

    /**
     * A mutable copy of this record. It lets the {@code with} methods change some fields without listing all the
     * others.
     */
    private final class Copy {
        List<PeriodUsage> uses = uses();
        List<Slot> pauses = pauses();
        List<Instant> suspensionCauses = suspensionCauses();
        Optional<Passage> passage = passage();
        AccountLifecycle lifecycle = lifecycle();
        List<Penalties> localPenalties = localPenalties();
        List<QuotaCharge> charges = charges();
        DrawPriority drawPriority = drawPriority();
        List<Instant> problemReportTimes = problemReportTimes();
        List<MissedMeeting> missedMeetings = missedMeetings();
        List<FormerGroup> formerGroups = formerGroups();
    }

    /** Adds the history to the hash. The kind of period is omitted for weekly usage. */
    public void hashInto(StableHash hash) {
        drawPriority.hashInto(hash);
        problemReportTimes.forEach(time -> hash.add("problem").add(Micros.of(time)));
        missedMeetings.forEach(each -> hash.add("missed").add(each.id().value()).add(Micros.of(each.end())));
        formerGroups.forEach(each -> hash.add("group").add(each.group()).add(Micros.of(each.until())));
        for (PeriodUsage use : uses) {
            if (use.period() != QuotaPeriod.WEEK) {
                hash.add(use.period().name());
            }
            hash.add(use.firstDay().toEpochDay());
            hash.add(use.unattributed().minutes()).add(use.unattributed().reservations());
            use.buckets().forEach((bucket, amount) -> {
                hash.add(bucket.area().branch()).add(bucket.area().area());
                bucket.weekday().ifPresent(weekday -> hash.add(weekday.name()));
                hash.add(amount.minutes()).add(amount.reservations());
            });
        }
        pauses.forEach(suspension ->
                hash.add("pause").add(Micros.of(suspension.start())).add(Micros.of(suspension.end())));
        suspensionCauses.forEach(start -> hash.add("paused for").add(Micros.of(start)));
        passage.ifPresent(newest -> hash.add(newest.branch())
                .add(Micros.of(newest.time()))
                .add(newest.number())
                .add(newest.entered()));
        lifecycle.hashInto(hash);
        localPenalties.forEach(each -> each.hashInto(hash));
        charges.forEach(each -> each.hashInto(hash));
    }
}
