package dlsms.core.rules;

import dlsms.core.model.BookingRule;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates random booking rules. */
final class RuleSteps {

    /** One-hour slots for a whole day, with every sixth hour left out. */
    private static final String HOURLY_SLOTS = IntStream.range(0, 24)
            .filter(hour -> hour % 6 != 5)
            .mapToObj(hour -> LocalTime.of(hour, 0) + "-" + LocalTime.of(hour + 1, 0))
            .collect(Collectors.joining(", "));

    /** Groups of related rules. A step's {@code from} value selects one. */
    enum Topic {
        TIMES,
        DEADLINES,
        EXTRA_TIME,
        LIMITS,
        BREAKS,
        NO_SHOWS,
        ROOMS,
        PRESENCE
    }

    private RuleSteps() {}

    /** Returns a few related basic rules, or none. */
    static SortedMap<BookingRule, Integer> of(int which, int length) {
        var rules = new TreeMap<BookingRule, Integer>();
        int value = Math.floorMod(length, 24) + 1;
        switch (Math.floorMod(which, 22)) {
            case 0 -> rules.put(BookingRule.MINUTES_MIN, 5 * value);
            case 1 -> rules.put(BookingRule.MINUTES_MAX, 60 * value);
            case 2 -> rules.put(BookingRule.START_STEP_MINUTES, value % 2 == 0 ? 10 : 15);
            case 3 -> rules.put(BookingRule.AHEAD_HOURS_MAX, value);
            case 4 -> rules.put(BookingRule.OPEN_RESERVATIONS_MAX, value % 4 + 1);
            case 5 -> rules.put(BookingRule.SEATS_AT_A_TIME_MAX, value % 2 + 1);
            case 6 -> rules.put(BookingRule.CHECK_IN_EARLY_MINUTES, value);
            case 7 -> rules.put(BookingRule.CHECK_IN_LATE_MINUTES, value - 1);
            case 8 -> rules.put(BookingRule.OFFER_MINUTES, 5 * value);
            case 9, 10 -> rules.put(BookingRule.AWAY_MINUTES, 5 * value);
            case 11 -> rules.put(BookingRule.DAY_MINUTES_MAX, 60 * value);
            case 12 -> rules.put(BookingRule.DAY_RESERVATIONS_MAX, value % 3 + 1);
            case 20 -> rules.put(BookingRule.WEEK_MINUTES_MAX, 60 * value);
            case 21 -> rules.put(BookingRule.WEEK_RESERVATIONS_MAX, value % 3 + 1);
            case 13 -> {
                rules.put(BookingRule.AHEAD_DAYS_MAX, value % 2);
                rules.put(BookingRule.AHEAD_FROM, 30 * value);
            }
            case 14 -> {
                rules.put(BookingRule.MEAL_AWAY_MINUTES, 5 * value);
                rules.put(BookingRule.MEAL_UNTIL, 30 * value);
            }
            case 15, 16 -> {
                rules.put(BookingRule.NO_SHOWS_MAX, value % 2 + 1);
                rules.put(BookingRule.NO_SHOW_DAYS, value);
                rules.put(BookingRule.PAUSE_DAYS, 1);
            }
            case 17, 18 -> rules.put(BookingRule.HOLD_MINUTES, 5 * (value - 1));
            default -> {} // no rules, which removes the existing ones
        }
        return rules;
    }

    /** Returns a command that sets a topic's rules and some others, sometimes only for certain dates. */
    static LibraryCommand.SetBookingRules forTopic(Step step, Instant now) {
        var random =
                new SplittableRandom(List.of(step.delayUnits(), step.user(), step.seat(), step.from(), step.length())
                        .hashCode());
        var drawn = new RandomRules(random, LocalDate.ofInstant(now, ZoneOffset.UTC), new TreeMap<>(), new TreeMap<>());
        for (int left = random.nextInt(-1, 3); left > 0; left--) {
            drawn.values.putAll(of(random.nextInt(), random.nextInt()));
        }
        Topic main = Topic.values()[Math.floorMod(step.from(), Topic.values().length)];
        Stream.of(Topic.values())
                .filter(topic -> topic == main || random.nextInt(12) == 0)
                .forEach(drawn::add);
        LocalDate first = drawn.today.plusDays(random.nextInt(-1, 2));
        var period = new RuleTerms.Days(first, first.plusDays(random.nextInt(3)));
        Optional<RuleTerms.Days> days = random.nextInt(7) == 0 ? Optional.of(period) : Optional.empty();
        var scope = new Scope(
                random.nextInt(8) == 0 ? "" : EpisodeCommands.branch(step),
                "",
                random.nextInt(12) == 0 ? "doctoral" : "");
        return new LibraryCommand.SetBookingRules(
                scope, drawn.values, new RuleTerms(drawn.texts, days, drawn.oneOf("", "Exams")));
    }

    /** Returns a command like {@link #forTopic} that also sets gaps, penalties and quotas. */
    static LibraryCommand.SetBookingRules strict(Step step, Instant now) {
        LibraryCommand.SetBookingRules base = forTopic(step, now);
        var random = new SplittableRandom(step.length() * 31L + step.user());
        var drawn = new RandomRules(
                random,
                LocalDate.EPOCH,
                new TreeMap<>(base.values()),
                new TreeMap<>(base.terms().texts()));
        drawn.set(BookingRule.GAP_MINUTES, 0, 0, 10, 120);
        drawn.set(BookingRule.RESERVE_BEFORE_DAYS, 0, 0, 0, 0, 0, 0, 0, 1);
        drawn.set(BookingRule.WEEK_START, 1, 2, 3, 7);
        drawn.set(BookingRule.LATE_CANCEL_COUNTS, 0, 1, 1);
        drawn.set(BookingRule.LEAVING_COUNTS, 0, 1, 1);
        drawn.set(BookingRule.NO_CHECK_IN, 0, 0, 0, 1);
        drawn.set(BookingRule.EXTENSIONS_MAX, 0, 1, 2);
        drawn.set(BookingRule.PAUSE_ONLY_HERE, 0, 1, 1);
        drawn.set(BookingRule.NO_SHOWS_USE_QUOTA, 0, 1, 1);
        drawn.set(BookingRule.LIMITS_FOR_GUESTS, 0, 1, 1);
        drawn.values.putIfAbsent(
                random.nextBoolean() ? BookingRule.DAY_RESERVATIONS_MAX : BookingRule.WEEK_MINUTES_MAX,
                random.nextBoolean() ? 3 : 300);
        drawn.values.putIfAbsent(BookingRule.NO_SHOWS_MAX, 4);
        drawn.set(BookingRule.ROOM_QUESTION, "", "Purpose?", "Course?");
        return new LibraryCommand.SetBookingRules(
                base.scope(),
                drawn.values,
                new RuleTerms(drawn.texts, base.terms().days(), base.terms().explanation()));
    }

    /** The random rules chosen so far. All times are multiples of five minutes. */
    private record RandomRules(
            SplittableRandom random,
            LocalDate today,
            SortedMap<BookingRule, Integer> values,
            SortedMap<BookingRule, String> texts) {

        String oneOf(String... choices) {
            return choices[random.nextInt(choices.length)];
        }

        void set(BookingRule rule, int... choices) {
            values.put(rule, choices[random.nextInt(choices.length)]);
        }

        void set(BookingRule rule, String... choices) {
            texts.put(rule, oneOf(choices));
        }

        void add(Topic topic) {
            switch (topic) {
                case TIMES -> times();
                case DEADLINES -> deadlines();
                case EXTRA_TIME -> extraTime();
                case LIMITS -> limits();
                case BREAKS -> breaks();
                case NO_SHOWS -> noShows();
                case ROOMS -> rooms();
                case PRESENCE -> presence();
            }
        }

        void times() {
            switch (random.nextInt(8)) {
                case 0, 1 ->
                    set(BookingRule.SLOTS, HOURLY_SLOTS, HOURLY_SLOTS, "08:00-13:00, 09:00-10:00, 13:00-08:00", "");
                case 2 -> set(BookingRule.LENGTH_STEP_MINUTES, 10, 30, 100);
                case 3 -> set(BookingRule.START_STEP_MINUTES, 100, 120, 1_440);
                case 4 -> set(BookingRule.ONLY_FOR_NOW, 0, 1, 1);
                case 5 -> set(BookingRule.RESERVATION_NEEDED, 0, 1, 1);
                case 6 -> set(BookingRule.GROUPS_ONLY, "doctoral, staff", "");
                default -> set(BookingRule.GROUPS_EXCLUDED, "doctoral", "guest, doctoral", "");
            }
        }

        void deadlines() {
            set(BookingRule.RESERVE_BEFORE_MINUTES, 0, 0, 5, 5, 30);
            set(BookingRule.CANCEL_BEFORE_MINUTES, 0, 5, 5, 5, 10);
            set(BookingRule.EXTEND_WITHIN_MINUTES, 0, 10, 60);
        }

        void extraTime() {
            set(BookingRule.MINUTES_MAX, 60, 90);
            set(BookingRule.EXTRA_MINUTES, 0, 30, 600, 600);
        }

        void limits() {
            for (String period : List.of("DAY", "WEEK", "MONTH", "TERM")) {
                switch (random.nextInt(5)) {
                    case 0 -> set(BookingRule.valueOf(period + "_MINUTES_MAX"), 60, 180, 600);
                    case 1 -> set(BookingRule.valueOf(period + "_RESERVATIONS_MAX"), 1, 2, 4);
                    default -> {}
                }
            }
            String tomorrow = today.plusDays(1).toString().substring(5);
            set(BookingRule.TERM_STARTS, "", tomorrow, "03-02, 03-04, 04-01");
            set(BookingRule.SITTING_DOWN_IS_FREE, 0, 1);
        }

        void breaks() {
            set(BookingRule.MEAL_AWAY_MINUTES, 5, 45);
            set(BookingRule.MEALTIMES, "", "09:00-10:00, 11:00-13:00, 17:00-19:30", "00:00-01:00, 23:00-09:00");
            set(BookingRule.MEAL_FROM, 0, 540);
            set(BookingRule.CHECK_IN_EARLY_MINUTES, 0, 15);
        }

        void noShows() {
            set(BookingRule.NO_SHOWS_MAX, 1, 2, 3, 5);
            set(BookingRule.PAUSE_DAYS, 1);
            set(BookingRule.FURTHER_PAUSE_DAYS, "", "2", "2, 3");
            set(BookingRule.LATE_RETURN_COUNTS, 0, 1, 1);
            set(BookingRule.AWAY_MINUTES, 5, 10);
        }

        void rooms() {
            set(BookingRule.PEOPLE_MIN, 1, 1, 2, 2, 3);
            set(BookingRule.CONFIRMATIONS_MIN, 0, 0, 1, 1, 2);
            set(BookingRule.APPROVAL_HOURS, 0, 1, 1);
            if (random.nextBoolean()) {
                set(BookingRule.CONFIRM_MINUTES, 5, 30, 120);
            }
        }

        void presence() {
            set(BookingRule.PRESENCE, "none", "network", "code", "code", "code", "desk");
            set(BookingRule.NETWORKS, "", "192.0.2.0/24");
            set(BookingRule.PRESENCE_ON_RETURN, 0, 1);
        }
    }
}
