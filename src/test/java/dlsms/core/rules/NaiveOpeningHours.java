package dlsms.core.rules;

import dlsms.core.hours.Hours;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Charge;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Opening hours in the {@link NaiveLibrary} model, which checks time in five-minute steps. */
final class NaiveOpeningHours {

    private static final Duration PIECE = Duration.ofMinutes(5);
    private static final int PIECES_AHEAD_MAX = 99 * 288;

    private final NaiveLibrary library;
    private final List<OpeningHours> all = new ArrayList<>();

    NaiveOpeningHours(NaiveLibrary library) {
        this.library = library;
    }

    Outcome set(Actor actor, Instant now, SeatCommand.SetOpeningHours command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        Optional<String> branch = library.book.branch(command.scope().branch());
        if (branch.isEmpty()) {
            return Refusal.BRANCH_UNKNOWN.rejected();
        }
        var scope = new Scope(branch.get(), "");
        Optional<OpeningHours> before =
                NaiveLibrary.first(all, each -> each.scope().equals(scope));
        int number = 1;
        while (before.isEmpty() && isTaken(number)) {
            number += 1;
        }
        var special = new TreeMap<LocalDate, SpecialDay>();
        before.ifPresent(set -> special.putAll(set.hours().special()));
        special.putAll(command.special());
        command.usualAgain().forEach(special::remove);
        var changed = new OpeningHours(
                before.map(OpeningHours::number).orElse(number),
                scope,
                command.usual().map(SeatCommand.UsualHours::zone).orElseGet(() -> before.flatMap(OpeningHours::zone)),
                new Hours(
                        command.usual()
                                .map(SeatCommand.UsualHours::week)
                                .or(() -> before.map(set -> set.hours().week()))
                                .orElseGet(TreeMap::new),
                        special));
        return set(now, command, before, changed);
    }

    private Outcome set(
            Instant now, SeatCommand.SetOpeningHours command, Optional<OpeningHours> before, OpeningHours changed) {
        List<Reservation> open = library.kept().stream()
                .filter(each -> each.status().isOpen() && each.slot().end().isAfter(now))
                .filter(each -> library.isAtLevelThree()
                        || closes(each.seat(), from(each.slot(), now)).isEmpty())
                .toList();
        var closedBefore = new TreeMap<Integer, List<Instant>>();
        open.forEach(each -> closedBefore.put(each.number(), closedPieces(each, now)));
        before.ifPresent(all::remove);
        all.add(changed);
        List<Reservation> hit = open.stream()
                .filter(each -> !closedBefore.get(each.number()).containsAll(closedPieces(each, now)))
                .toList();
        if (!hit.isEmpty() && !command.cancelReservations()) {
            all.remove(changed);
            before.ifPresent(all::add);
            return Refusal.CLOSING_HITS_RESERVATIONS.rejected(hit.size());
        }
        hit.forEach(each -> NaiveClosing.shortenOrCancel(
                library,
                each,
                NaiveClosing.kept(library, each, now, piece -> isOpen(each.seat(), piece.start())),
                now));
        library.waitlist.waitOn(now, (entry, rest) -> {
            Seat seat = library.seat(entry.offer().orElseThrow().seat()).orElseThrow();
            Optional<Instant> closes = closes(seat.id(), rest);
            return (changed.scope().branch().isEmpty()
                            || changed.scope().branch().equals(seat.branch()))
                    && closes.isPresent()
                    && (entry.end().isPresent() || closes.get().equals(rest.start()));
        });
        if (changed.zone().isEmpty() && changed.hours().isEmpty()) {
            all.remove(changed);
        }
        return new Outcome.Changed(changed);
    }

    private List<Instant> closedPieces(Reservation reservation, Instant now) {
        return pieces(from(reservation.slot(), now))
                .filter(piece -> !isOpen(reservation.seat(), piece))
                .toList();
    }

    Outcome renew(Actor actor, ZoneOffsets zone) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        all.replaceAll(
                each -> each.zone().isPresent() && each.zone().get().zone().equals(zone.zone())
                        ? new OpeningHours(each.number(), each.scope(), Optional.of(zone), each.hours())
                        : each);
        return new Outcome.Done();
    }

    List<PlaceRecord> all() {
        return List.copyOf(all);
    }

    private boolean isTaken(int number) {
        return all.stream().anyMatch(each -> each.number() == number);
    }

    private static Slot from(Slot slot, Instant now) {
        return slot.start().isBefore(now) ? new Slot(now, slot.end()) : slot;
    }

    Optional<Outcome> refused(
            Actor actor, Instant now, SeatCommand.Reserve command, List<Reservation> others, NaiveWay way) {
        if (actor.staff()) {
            return Optional.empty();
        }
        Slot slot = command.slot();
        SeatId seat = command.seat();
        NaiveRules rules = library.book.of(command);
        return closes(seat, from(slot, now))
                .<Outcome>map(closes -> Refusal.CLOSED.rejected(
                        new Slot(closes, opensAfter(seat, closes).orElse(slot.end()))))
                .or(() -> tooEarlyToAsk(
                        seat,
                        rules,
                        library.isBelowLevelTwo() ? slot.start() : slot.end().minus(PIECE),
                        now))
                .or(() -> overQuota(now, command, others, way));
    }

    Optional<Outcome> overQuota(Instant now, SeatCommand.Reserve command, List<Reservation> others, NaiveWay way) {
        List<Reservation> counted = others.stream()
                .filter(each ->
                        each.user().equals(command.user()) && each.status().blocks())
                .filter(each -> !each.details().uncounted())
                .filter(each -> each.slot().end().plus(Duration.ofDays(1)).isAfter(now))
                .toList();
        return way.isUncounted(library.book.of(command))
                ? Optional.empty()
                : tooMuchOfADay(command, counted, now, way)
                        .or(() -> library.periods.refused(command, others, now, way));
    }

    Optional<Instant> closes(SeatId seat, Slot slot) {
        return pieces(slot).filter(piece -> !isOpen(seat, piece)).findFirst();
    }

    Optional<Instant> opensAfter(SeatId seat, Instant closed) {
        return Stream.iterate(closed, piece -> piece.plus(PIECE))
                .limit(PIECES_AHEAD_MAX)
                .filter(piece -> isOpen(seat, piece))
                .findFirst();
    }

    /** Returns the periods within the slot in which the seat's place is open. */
    List<Slot> openParts(SeatId seat, Slot slot) {
        var parts = new ArrayList<Slot>();
        pieces(slot).filter(piece -> isOpen(seat, piece)).forEach(piece -> {
            boolean follows = !parts.isEmpty() && parts.getLast().end().equals(piece);
            parts.add(new Slot(follows ? parts.removeLast().start() : piece, piece.plus(PIECE)));
        });
        return parts;
    }

    static Stream<Instant> pieces(Slot slot) {
        return Stream.iterate(slot.start(), piece -> piece.isBefore(slot.end()), piece -> piece.plus(PIECE));
    }

    private boolean isOpen(SeatId seat, Instant moment) {
        LocalDateTime local = local(seat, moment);
        LocalDate today = local.toLocalDate();
        int minutes = local.getHour() * 60 + local.getMinute();
        return open(seat, today).stream().anyMatch(span -> span.from() <= minutes && minutes < span.until())
                || open(seat, today.minusDays(1)).stream().anyMatch(span -> minutes + 1_440 < span.until());
    }

    private List<OpenSpan> open(SeatId seat, LocalDate day) {
        String branch = library.branchOf(seat);
        return first(branch, each -> each.hours().special().containsKey(day))
                .map(each -> each.hours().special().get(day).open())
                .or(() -> first(branch, each -> !each.hours().week().isEmpty())
                        .map(each -> each.hours().week().getOrDefault(day.getDayOfWeek(), List.of())))
                .orElse(List.of(new OpenSpan(0, 1_440)));
    }

    /** Returns the most specific opening hours of the branch that match the predicate. */
    private Optional<OpeningHours> first(String branch, Predicate<OpeningHours> says) {
        return all.stream()
                .filter(each ->
                        each.scope().branch().isEmpty() || each.scope().branch().equals(branch))
                .filter(says)
                .max(Comparator.comparing(each -> each.scope().branch()));
    }

    LocalDateTime local(SeatId seat, Instant moment) {
        return local(library.branchOf(seat), moment);
    }

    LocalDateTime local(String branch, Instant moment) {
        int seconds = first(branch, each -> each.zone().isPresent())
                .flatMap(OpeningHours::zone)
                .map(zone -> zone.changes().stream()
                        .filter(change -> !change.at().isAfter(moment))
                        .reduce(zone.changes().getFirst(), (one, later) -> later)
                        .seconds())
                .orElse(0);
        return LocalDateTime.ofEpochSecond(moment.getEpochSecond() + seconds, 0, ZoneOffset.UTC);
    }

    boolean isTooLong(SeatId seat, Slot slot, Instant now) {
        Duration day = Duration.ofDays(1);
        return slot.length().compareTo(day) > 0
                && (slot.start().plus(day).isBefore(now)
                        || Duration.between(local(seat, slot.start()), local(seat, slot.end()))
                                        .compareTo(day)
                                > 0);
    }

    Optional<Outcome> tooEarlyToAsk(SeatId seat, NaiveRules rules, Instant start, Instant now) {
        Optional<Integer> days = rules.value(BookingRule.AHEAD_DAYS_MAX);
        int minutes = rules.number(BookingRule.AHEAD_FROM);
        LocalDateTime begins = local(seat, start);
        int minutesOfDay = begins.getHour() * 60 + begins.getMinute();
        boolean isNight = !library.isBelowLevelTwo()
                && open(seat, begins.toLocalDate().minusDays(1)).stream()
                        .anyMatch(span -> minutesOfDay + 1_440 < span.until());
        LocalDateTime opens = begins.toLocalDate()
                .minusDays(isNight ? 1 : 0)
                .minusDays(days.orElse(0))
                .atStartOfDay()
                .plusMinutes(minutes);
        if (days.isEmpty() || !local(seat, now).isBefore(opens)) {
            return Optional.empty();
        }
        Instant from = now;
        while (local(seat, from).isBefore(opens)) {
            from = from.plus(PIECE);
        }
        return Optional.of(Refusal.DAY_NOT_OPEN_YET.rejected(days.get()).from(from));
    }

    Instant begins(SeatId seat, LocalDate day) {
        return moment(seat, day.atStartOfDay());
    }

    /**
     * Returns the first instant with the given local time. The generated time zones are up to three hours ahead of UTC
     * and never skip a time.
     */
    Instant moment(SeatId seat, LocalDateTime shown) {
        return Stream.of(3, 2, 1, 0)
                .map(hours -> shown.toInstant(ZoneOffset.ofHours(hours)))
                .filter(moment -> local(seat, moment).equals(shown))
                .findFirst()
                .orElseThrow();
    }

    private Optional<Outcome> tooMuchOfADay(
            SeatCommand.Reserve command, List<Reservation> others, Instant now, NaiveWay way) {
        SeatId seat = command.seat();
        NaiveRules rules = library.book.of(command);
        if (!rules.isOn(BookingRule.DAY_MINUTES_MAX) && !rules.isOn(BookingRule.DAY_RESERVATIONS_MAX)) {
            return Optional.empty();
        }
        int minutesMax = rules.value(BookingRule.DAY_MINUTES_MAX).orElse(1_000_000);
        int numberMax = rules.value(BookingRule.DAY_RESERVATIONS_MAX).orElse(1_000_000);
        List<Reservation> ofMinutes = library.book.counted(BookingRule.DAY_MINUTES_MAX, command, others);
        List<Reservation> ofNumber = library.book.counted(BookingRule.DAY_RESERVATIONS_MAX, command, others);
        return pieces(command.slot())
                .map(piece -> local(seat, piece).toLocalDate())
                .distinct()
                .flatMap(day -> {
                    Predicate<Instant> isThen =
                            piece -> local(seat, piece).toLocalDate().equals(day);
                    long pieces = Stream.concat(
                                    Stream.concat(
                                            Stream.of(command.slot()),
                                            library.charges
                                                    .of(command, BookingRule.DAY_MINUTES_MAX, way)
                                                    .map(Charge::slot)),
                                    ofMinutes.stream().map(Reservation::slot))
                            .flatMap(NaiveOpeningHours::pieces)
                            .filter(isThen)
                            .count();
                    long number = ofNumber.stream()
                            .filter(each -> pieces(each.slot()).anyMatch(isThen))
                            .filter(each -> others.stream()
                                    .noneMatch(part -> part.details().interrupted()
                                            && part.stayId().equals(each.stayId())))
                            .filter(each -> library.isAtLevelThree()
                                    ? library.changing.stream()
                                            .noneMatch(own -> own.stayId().equals(each.stayId()))
                                    : !library.periods.hasMovedOn(each, BookingRule.DAY_RESERVATIONS_MAX, command))
                            .map(each -> library.isAtLevelThree() ? each.stayId() : each.id())
                            .distinct()
                            .count();
                    Instant next = begins(seat, day.plusDays(1));
                    number += library.charges.stays(library.charges
                            .of(command, BookingRule.DAY_RESERVATIONS_MAX, way)
                            .filter(each -> each.slot().overlaps(new Slot(begins(seat, day), next))));
                    if (5 * pieces > minutesMax) {
                        return Stream.<Outcome>of(
                                Refusal.DAY_TOO_LONG.rejected(minutesMax).from(next));
                    }
                    return number >= numberMax && !library.periods.isInterrupted(command, now)
                            ? Stream.<Outcome>of(
                                    Refusal.DAY_HAS_ENOUGH.rejected(numberMax).from(next))
                            : Stream.<Outcome>empty();
                })
                .findFirst();
    }
}
