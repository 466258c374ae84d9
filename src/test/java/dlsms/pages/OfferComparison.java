package dlsms.pages;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.core.hours.Calendar;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import dlsms.http.WebNode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares the page's offers for one seat at one moment with the rules' decisions, for {@link OfferedTimesTest}. */
final class OfferComparison {

    /** The differences that are intended. */
    enum Intended {
        /** The page lists round times at least 15 minutes apart, which keeps the lists short. */
        BETWEEN_LISTED_TIMES,
        /** The page offers no stay under 15 minutes, which is not worth the walk to the seat. */
        UNDER_15_MINUTES,
        /** When the clocks go back, the page lists the repeated hour once, because both would have the same labels. */
        REPEATED_HOUR,
        /** The page offers no stay over 24 hours, which the server accepts only when the clocks go back. */
        OVER_24_HOURS,
        /** A quota depends on the user's other reservations. The page asks the server about it for the chosen time. */
        PERSONAL_LIMIT,
        /** An entry that runs into the next day is one for that day's draw, which the page shows on that day. */
        NEXT_DAYS_DRAW
    }

    /** The results of all comparisons. */
    static final class Findings {

        private final List<String> differences = new ArrayList<>();
        private final Map<Intended, Integer> intended = new EnumMap<>(Intended.class);
        private final Set<String> kinds = new TreeSet<>();
        private int agreements;

        List<String> differences() {
            return differences;
        }

        /** Returns the kinds of days that the page has shown. */
        Set<String> kinds() {
            return kinds;
        }

        int agreements() {
            return agreements;
        }

        @Override
        public String toString() {
            return "%d agreements, %d differences, intended: %s".formatted(agreements, differences.size(), intended);
        }
    }

    private static final UserId STUDENT = new UserId(WebNode.BOB);
    private static final Optional<Proof> AT_DESK = Optional.of(Proof.DESK);
    private static final Duration STEP = Duration.ofMinutes(5);
    private static final Duration LENGTH_MIN = Duration.ofMinutes(15);
    private static final Set<Refusal> CURED_BY_LATER_END =
            Set.of(Refusal.TOO_SHORT, Refusal.LENGTH_BETWEEN_STEPS, Refusal.NOT_A_SLOT);
    private static final Set<Refusal> QUOTAS =
            Set.of(Refusal.WEEK_TOO_LONG, Refusal.MONTH_TOO_LONG, Refusal.TERM_TOO_LONG, Refusal.OPEN_TOO_LONG);

    private final LibraryState state;
    private final LibraryRules rules;
    private final SeatId seat;
    private final Scope area;
    private final Calendar calendar;
    private final Instant now;
    private final String description;
    private final Findings findings;

    private boolean hasDiffered;

    /** A way to ask for a period. Returns the refusal. */
    private interface Request extends Function<Slot, Optional<Outcome.Rejected>> {}

    OfferComparison(LibraryState state, SeatId seat, Instant now, String description, Findings findings) {
        this.state = state;
        this.rules = new LibraryRules(state.policy());
        this.seat = seat;
        this.area = Scope.of(state.seat(seat).orElseThrow());
        this.calendar = state.calendars().at(area);
        this.now = now;
        this.description = description;
        this.findings = findings;
    }

    /** Adds at most one difference to the findings, and returns them. */
    Findings run(JsonObject offers) {
        compareEnds(
                offers.getAsJsonObject("now"),
                rulesAt(now).allowsOnlyWalkIns()
                        ? slot -> refusal(now, new LibraryCommand.SitDown(STUDENT, seat, slot.end(), AT_DESK))
                        : reserveAt(now));
        offers.getAsJsonArray("days").forEach(day -> compareDay(day.getAsJsonObject()));
        return findings;
    }

    private void compareDay(JsonObject day) {
        LocalDate date = LocalDate.parse(day.get("date").getAsString());
        String kind = day.get("kind").getAsString();
        findings.kinds.add(kind);
        boolean isAvailable = kind.equals("RESERVABLE") || kind.equals("DRAW");
        compareStarts(date, kind.equals("RESERVABLE") ? times(day, "starts") : List.of(), reserveAt(now));
        if (kind.equals("DRAW") || state.draws().drawTime(area, date).isPresent()) {
            compareStarts(date, kind.equals("DRAW") ? times(day, "starts") : List.of(), this::enterDraw);
        }
        if (isAvailable) {
            Request request = kind.equals("DRAW") ? this::enterDraw : reserveAt(now);
            day.getAsJsonArray("stays").forEach(stay -> compareEnds(stay.getAsJsonObject(), request));
        } else if (kind.equals("UNRELEASED")) {
            Instant release = Instant.parse(day.get("time").getAsString());
            compareStarts(date, List.of(), reserveAt(release.minusSeconds(1)));
            JsonObject first = day.getAsJsonArray("stays").get(0).getAsJsonObject();
            var stay = new Slot(startOf(first), times(first, "ends").getFirst());
            compare("at its release, " + stay, true, reserveAt(release).apply(stay), Optional.empty());
        }
    }

    private void compareStarts(LocalDate date, List<Instant> offered, Request request) {
        var starts = new TreeSet<>(offered);
        steps(
                        calendar.startOfOpeningDay(date),
                        calendar.startOfOpeningDay(date.plusDays(1)).minus(STEP))
                .filter(start -> start.isAfter(now.plusSeconds(60)))
                .forEach(starts::add);
        for (Instant start : starts) {
            Slot stay = shortestStay(start, request);
            Optional<Outcome.Rejected> refusal = request.apply(stay);
            Optional<Intended> excuse = refusal.isPresent() ? Optional.empty() : whyStartIsHidden(stay, request);
            compare("the start of " + stay, offered.contains(start), refusal, excuse);
        }
    }

    /** Returns the shortest stay that is accepted, or else one whose refusal no later end would cure. */
    private Slot shortestStay(Instant start, Request request) {
        return shortestStay(start, STEP, request);
    }

    private Slot shortestStay(Instant start, Duration lengthMin, Request request) {
        return steps(start.plus(lengthMin), start.plus(Duration.ofHours(25)))
                .map(end -> new Slot(start, end))
                .filter(stay -> request.apply(stay)
                        .filter(refusal -> CURED_BY_LATER_END.contains(refusal.refusal()))
                        .filter(refusal -> refusal.refusal() != Refusal.NOT_A_SLOT
                                || refusal.possibleFrom().equals(Optional.of(start)))
                        .isEmpty())
                .findFirst()
                .orElse(new Slot(start, start.plus(lengthMin)));
    }

    private Optional<Intended> whyStartIsHidden(Slot stay, Request request) {
        BookingRules dayRules = rulesAt(stay.start());
        if (dayRules.textValue(BookingRule.SLOTS).isEmpty()
                && !isListed(stay.start(), dayRules.value(BookingRule.START_STEP_MINUTES))) {
            return Optional.of(Intended.BETWEEN_LISTED_TIMES);
        }
        Slot longEnough = shortestStay(stay.start(), LENGTH_MIN, request);
        return request.apply(longEnough).isPresent()
                ? Optional.of(Intended.UNDER_15_MINUTES)
                : whyHidden(longEnough, stay.start());
    }

    private void compareEnds(JsonObject stay, Request request) {
        Instant start = startOf(stay);
        List<Instant> offered = times(stay, "ends");
        var ends = new TreeSet<>(offered);
        steps(calendar.nextStep(start.plus(STEP), 5), start.plus(Duration.ofHours(26)))
                .forEach(ends::add);
        for (Instant end : ends) {
            var slot = new Slot(start, end);
            Optional<Outcome.Rejected> refusal = request.apply(slot);
            Optional<Intended> excuse = refusal.isPresent() ? whyRefused(slot, refusal.get()) : whyEndIsHidden(slot);
            compare("the end of " + slot, offered.contains(end), refusal, excuse);
        }
    }

    private Optional<Intended> whyRefused(Slot slot, Outcome.Rejected refusal) {
        // The page applies only the daily limit of the first day, and none where sitting down is free.
        BookingRules first = rulesAt(slot.start());
        boolean leavesOutDailyLimit = !slot.start().isAfter(now) && first.isEnabled(BookingRule.SITTING_DOWN_IS_FREE)
                || !first.value(BookingRule.DAY_MINUTES_MAX)
                        .equals(rulesAt(slot.end().minusSeconds(1)).value(BookingRule.DAY_MINUTES_MAX));
        return QUOTAS.contains(refusal.refusal()) || refusal.refusal() == Refusal.DAY_TOO_LONG && leavesOutDailyLimit
                ? Optional.of(Intended.PERSONAL_LIMIT)
                : Optional.empty();
    }

    private Optional<Intended> whyEndIsHidden(Slot slot) {
        BookingRules dayRules = rulesAt(slot.start());
        Optional<Integer> step = dayRules.value(BookingRule.LENGTH_STEP_MINUTES);
        boolean isByClock = dayRules.textValue(BookingRule.SLOTS).isEmpty()
                && (step.isEmpty() || !slot.start().isAfter(now));
        if (slot.length().compareTo(LENGTH_MIN) < 0) {
            return Optional.of(Intended.UNDER_15_MINUTES);
        }
        if (slot.length().compareTo(Duration.ofHours(24)) > 0) {
            return Optional.of(Intended.OVER_24_HOURS);
        }
        return isByClock && !isListed(slot.end(), step)
                ? Optional.of(Intended.BETWEEN_LISTED_TIMES)
                : whyHidden(slot, slot.end());
    }

    private Optional<Intended> whyHidden(Slot stay, Instant hiddenTime) {
        if (calendar.toLocal(hiddenTime).equals(calendar.toLocal(hiddenTime.minus(Duration.ofHours(1))))) {
            return Optional.of(Intended.REPEATED_HOUR);
        }
        boolean reachesNextDay =
                calendar.openingDay(stay.end().minusSeconds(1)).isAfter(calendar.openingDay(stay.start()));
        return reachesNextDay
                        && enterDraw(stay).isEmpty()
                        && reserveAt(now).apply(stay).isPresent()
                ? Optional.of(Intended.NEXT_DAYS_DRAW)
                : Optional.empty();
    }

    private boolean isListed(Instant time, Optional<Integer> ruleStep) {
        int step = ruleStep.orElse(1);
        return calendar.nextStep(time, Math.ceilDiv(15, step) * step).equals(time);
    }

    private void compare(
            String what, boolean isOffered, Optional<Outcome.Rejected> refusal, Optional<Intended> excuse) {
        if (isOffered == refusal.isEmpty()) {
            findings.agreements += isOffered ? 1 : 0;
        } else if (excuse.isPresent()) {
            findings.intended.merge(excuse.get(), 1, Integer::sum);
        } else if (!hasDiffered) {
            hasDiffered = true;
            String verdict =
                    refusal.map(each -> "offered, but " + each.refusal()).orElse("accepted, but hidden");
            findings.differences.add("%n%s is %s at %s under %s".formatted(what, verdict, now, description));
        }
    }

    private Request reserveAt(Instant time) {
        return slot -> slot.start().isBefore(time) && !time.equals(now)
                ? Optional.of(Refusal.ALREADY_OVER.rejected())
                : refusal(time, new LibraryCommand.Reserve(STUDENT, seat, slot));
    }

    private Optional<Outcome.Rejected> enterDraw(Slot slot) {
        var criteria = new SeatCriteria(STUDENT, slot, List.of(SeatPreference.of(seat)), PartyRequest.ALONE);
        return refusal(now, new DrawCommand.EnterDraw(criteria, List.of()));
    }

    private Optional<Outcome.Rejected> refusal(Instant time, LibraryCommand command) {
        Outcome outcome = rules.decide(state, new Actor(STUDENT, Role.STUDENT, ""), time, command)
                .outcome();
        return outcome instanceof Outcome.Rejected rejected ? Optional.of(rejected) : Optional.empty();
    }

    private BookingRules rulesAt(Instant start) {
        return state.rules().at(area, start);
    }

    private static Stream<Instant> steps(Instant first, Instant last) {
        return Stream.iterate(first, time -> !time.isAfter(last), time -> time.plus(STEP));
    }

    private static Instant startOf(JsonObject stay) {
        return Instant.parse(stay.get("start").getAsString());
    }

    private static List<Instant> times(JsonObject parent, String name) {
        return parent.getAsJsonArray(name).asList().stream()
                .map(JsonElement::getAsString)
                .map(Instant::parse)
                .toList();
    }
}
