package dlsms.term;

import dlsms.core.model.BookingRule;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.feature.settings.RuleFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws a library's booking rules. */
final class RuleMix {

    /** How a library chooses its rules, throughout its term. */
    enum Style {
        /** No rule is ever set. */
        NONE,
        /** One preset at a time, unchanged. */
        PRESET,
        /** Up to two presets, and random rules on top. */
        MIXED;

        static Style of(long seed) {
            return switch (Math.floorMod(seed, 5)) {
                case 0 -> NONE;
                case 4 -> PRESET;
                default -> MIXED;
            };
        }
    }

    private static final List<List<LibraryCommand.SetBookingRules>> PRESETS = readPresets();

    private final SeededRandom random;
    private final Map<Scope, SortedMap<BookingRule, Integer>> values = new TreeMap<>();
    private final Map<Scope, Map<BookingRule, String>> texts = new TreeMap<>();
    private final List<LibraryCommand.SetBookingRules> dateSpecificRules = new ArrayList<>();

    private RuleMix(SeededRandom dice) {
        this.random = dice;
    }

    private static List<List<LibraryCommand.SetBookingRules>> readPresets() {
        try (Stream<Path> files = Files.list(Path.of("src/main/resources/dlsms/pages/presets"))) {
            List<List<LibraryCommand.SetBookingRules>> presets = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                presets.add(RuleFiles.commands(Files.readString(file)));
            }
            return presets;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the commands that set the rules. */
    static List<LibraryCommand.SetBookingRules> generate(SeededRandom dice, Layout layout, LocalDate today) {
        return switch (layout.ruleStyle) {
            case NONE -> List.of();
            case PRESET -> dice.oneOf(PRESETS);
            case MIXED -> mix(dice, layout.limitsDeskStaff, today);
        };
    }

    private static List<LibraryCommand.SetBookingRules> mix(
            SeededRandom dice, boolean bindsDeskStaff, LocalDate today) {
        var mix = new RuleMix(dice);
        IntStream.range(0, dice.oneOf(0, 0, 1, 1, 2))
                .forEach(number -> dice.oneOf(PRESETS).forEach(mix::add));
        mix.addLimits();
        mix.addLongQuotas();
        mix.addPresence();
        mix.addMealtimes();
        mix.addReleaseRules();
        mix.addAreas();
        mix.addAnnexRestrictions();
        mix.addSpecialDays(today);
        mix.addWeekdayQuota();
        mix.addOpenTimeLimit();
        mix.addTurnovers();
        mix.set(Scope.ALL, 100, BookingRule.LIMITS_FOR_DESK_STAFF, bindsDeskStaff ? 1 : 0);
        Stream<LibraryCommand.SetBookingRules> usual = mix.values.entrySet().stream()
                .map(each -> new LibraryCommand.SetBookingRules(
                        each.getKey(),
                        each.getValue(),
                        new RuleTerms(mix.texts.getOrDefault(each.getKey(), Map.of()), Optional.empty(), "")));
        return Stream.concat(usual, mix.dateSpecificRules.stream()).toList();
    }

    private void add(LibraryCommand.SetBookingRules preset) {
        if (preset.terms().days().isPresent() || !preset.terms().weekdays().isEmpty()) {
            dateSpecificRules.add(preset);
        } else {
            values.computeIfAbsent(preset.scope(), any -> new TreeMap<>()).putAll(preset.values());
            texts.computeIfAbsent(preset.scope(), any -> new TreeMap<>())
                    .putAll(preset.terms().texts());
        }
    }

    private void addLimits() {
        set(Scope.ALL, 50, BookingRule.MINUTES_MAX, 120, 240, 480);
        set(Scope.ALL, 15, BookingRule.MINUTES_MIN, 30, 60);
        set(Scope.ALL, 15, BookingRule.EXTRA_MINUTES, 60);
        set(Scope.ALL, 35, BookingRule.DAY_MINUTES_MAX, 240, 360);
        set(Scope.ALL, 35, BookingRule.DAY_RESERVATIONS_MAX, 1, 1, 2);
        set(Scope.ALL, 20, BookingRule.WEEK_MINUTES_MAX, 600, 1_500);
        set(Scope.ALL, 10, BookingRule.WEEK_RESERVATIONS_MAX, 5);
        set(Scope.ALL, 50, BookingRule.SEATS_AT_A_TIME_MAX, BookingRule.SEATS_AT_A_TIME_MAX.max());
        set(Scope.ALL, 30, BookingRule.SITTING_DOWN_IS_FREE, 1);
        set(Scope.ALL, 8, BookingRule.GAP_MINUTES, 30);
        set(Scope.ALL, 10, BookingRule.CANCEL_BEFORE_MINUTES, 30);
        set(Scope.ALL, 15, BookingRule.NO_SHOWS_USE_QUOTA, 1);
        set(Scope.ALL, 20, BookingRule.LIMITS_FOR_GUESTS, 1);
        set(Scope.ALL, 15, BookingRule.OPEN_RESERVATIONS_MAX, 2, 4);
        set(Scope.ALL, 25, BookingRule.EXTENSIONS_MAX, 0, 1, 2);
        set(Scope.ALL, 15, BookingRule.EXTEND_WITHIN_MINUTES, 60);
    }

    private void addLongQuotas() {
        Scope place = random.oneOf(List.of(Scope.ALL, new Scope(Layout.MAIN, "Silent"), new Scope(Layout.ANNEX, "")));
        set(Scope.ALL, 30, BookingRule.WEEK_START, 3, 6, 7);
        set(place, 15, BookingRule.MONTH_MINUTES_MAX, 1_200, 4_800);
        set(place, 15, BookingRule.MONTH_RESERVATIONS_MAX, 10, 30);
        set(place, 15, BookingRule.TERM_MINUTES_MAX, 3_000, 12_000);
        set(place, 15, BookingRule.TERM_RESERVATIONS_MAX, 20, 60);
        setText(Scope.ALL, 60, BookingRule.TERM_STARTS, "04-01, 10-01", "03-20, 04-20, 05-20");
    }

    private void addPresence() {
        set(Scope.ALL, 50, BookingRule.CHECK_IN_EARLY_MINUTES, 10, 30);
        set(Scope.ALL, 50, BookingRule.CHECK_IN_LATE_MINUTES, 15, 30);
        set(Scope.ALL, 70, BookingRule.AWAY_MINUTES, 15, 30);
        set(Scope.ALL, 80, BookingRule.NO_SHOWS_MAX, 1, 2, 3);
        set(Scope.ALL, 100, BookingRule.PAUSE_DAYS, 1, 2);
        Stream.of(
                        BookingRule.LATE_RETURN_COUNTS,
                        BookingRule.LEAVING_COUNTS,
                        BookingRule.LATE_CANCEL_COUNTS,
                        BookingRule.PRESENCE_ON_RETURN)
                .forEach(flag -> set(Scope.ALL, 40, flag, 1));
        set(Scope.ALL, 5, BookingRule.NO_CHECK_IN, 1);
        set(Scope.ALL, 30, BookingRule.NO_SHOW_DAYS, 3, 14);
        setText(Scope.ALL, 20, BookingRule.FURTHER_PAUSE_DAYS, "2, 3");
        setText(Scope.ALL, 45, BookingRule.PRESENCE, "code", "code", "desk", "network");
        setText(Scope.ALL, 50, BookingRule.NETWORKS, "192.0.2.0/24");
    }

    private void addMealtimes() {
        if (random.chance(30)) {
            set(Scope.ALL, 100, BookingRule.MEAL_AWAY_MINUTES, 45, 60);
            set(Scope.ALL, 100, BookingRule.MEAL_FROM, 690);
            set(Scope.ALL, 100, BookingRule.MEAL_UNTIL, 840);
            setText(Scope.ALL, 50, BookingRule.MEALTIMES, "11:00-13:00, 17:00-19:00");
        }
    }

    private void addReleaseRules() {
        set(Scope.ALL, 45, BookingRule.HOLD_MINUTES, 10, 30, 120);
        set(Scope.ALL, 50, BookingRule.OFFER_MINUTES, 0, 10, 30);
        if (random.chance(70)) {
            set(Scope.ALL, 100, BookingRule.AHEAD_DAYS_MAX, 1, 1, 2, 3);
            set(Scope.ALL, 100, BookingRule.AHEAD_FROM, 420, 1_080);
            set(Scope.ALL, 80, BookingRule.DAILY_DRAW, 1);
        }
    }

    private void addAreas() {
        var rooms = new Scope(Layout.MAIN, Layout.ROOMS);
        set(rooms, 40, BookingRule.PEOPLE_MIN, 2, 3);
        set(rooms, 40, BookingRule.CONFIRMATIONS_MIN, 1, 2);
        set(rooms, 25, BookingRule.APPROVAL_HOURS, 24);
        set(rooms, 15, BookingRule.PAUSE_ONLY_HERE, 1);
        set(new Scope(Layout.MAIN, Layout.SEMINAR), 70, BookingRule.PEOPLE_MIN, 6);
        set(new Scope(Layout.ANNEX, Layout.ROOMS), 50, BookingRule.PEOPLE_MIN, 3, 5);
        var carrels = new Scope(Layout.MAIN, "Doctoral");
        set(carrels, 50, BookingRule.RESERVATION_NEEDED, 1);
        set(carrels, 20, BookingRule.WEEK_MINUTES_MAX, 240);
        set(carrels, 10, BookingRule.AHEAD_FROM, 720);
        setText(carrels, 30, BookingRule.GROUPS_EXCLUDED, "guest");
        set(rooms, 25, BookingRule.CONFIRM_MINUTES, 60, 600);
        setText(rooms, 30, BookingRule.ROOM_QUESTION, "What is the meeting about?");
        set(new Scope(Layout.MAIN, "Groups"), 20, BookingRule.RESERVE_BEFORE_DAYS, 1);
    }

    /** These rules refuse so much that they would leave little to judge if they applied everywhere. */
    private void addAnnexRestrictions() {
        set(Scope.ALL.of("access"), 40, BookingRule.AWAY_MINUTES, 45, 90);
        set(Scope.ALL.of("doctoral"), 40, BookingRule.AWAY_MINUTES, 20, 60);
        var annex = new Scope(Layout.ANNEX, "");
        set(annex, 15, BookingRule.ONLY_FOR_NOW, 1);
        set(annex, 15, BookingRule.AHEAD_HOURS_MAX, 2, 36);
        set(annex, 15, BookingRule.RESERVE_BEFORE_MINUTES, 30);
        set(annex, 15, BookingRule.START_STEP_MINUTES, 30, 60);
        set(annex, 15, BookingRule.LENGTH_STEP_MINUTES, 30, 60);
        set(annex, 15, BookingRule.NO_CHECK_IN, 1);
    }

    private void addSpecialDays(LocalDate today) {
        if (random.chance(40)) {
            LocalDate first = today.plusDays(random.between(2, 9));
            var days = Optional.of(new RuleTerms.Days(first, first.plusDays(random.between(0, 6))));
            var rules = new TreeMap<>(
                    random.chance(50)
                            ? Map.of(BookingRule.AHEAD_DAYS_MAX, 1, BookingRule.DAILY_DRAW, 1)
                            : Map.of(BookingRule.DAY_MINUTES_MAX, 120));
            dateSpecificRules.add(new LibraryCommand.SetBookingRules(
                    new Scope(Layout.MAIN, ""),
                    rules,
                    new RuleTerms(Map.of(BookingRule.GROUPS_ONLY, "student, doctoral"), days, "")));
        }
        if (random.chance(25)) {
            var rules = new TreeMap<>(Map.of(
                    random.chance(50) ? BookingRule.MINUTES_MAX : BookingRule.DAY_MINUTES_MAX, random.oneOf(120, 720)));
            var terms = new RuleTerms(Map.of(), Optional.empty(), List.of(DayOfWeek.MONDAY, DayOfWeek.THURSDAY), "");
            dateSpecificRules.add(new LibraryCommand.SetBookingRules(Scope.ALL, rules, terms));
        }
        if (random.chance(25)) {
            var rules = new TreeMap<>(
                    random.chance(50) ? Map.of(BookingRule.PEOPLE_MIN, 3) : Map.of(BookingRule.APPROVAL_HOURS, 24));
            var terms = new RuleTerms(Map.of(), Optional.empty(), List.of(DayOfWeek.TUESDAY, DayOfWeek.FRIDAY), "");
            dateSpecificRules.add(
                    new LibraryCommand.SetBookingRules(new Scope(Layout.MAIN, Layout.ROOMS), rules, terms));
        }
        if (random.chance(20)) {
            var terms = new RuleTerms(
                    Map.of(BookingRule.SLOTS, "09:00-13:00, 13:00-17:00"),
                    Optional.empty(),
                    List.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY),
                    "");
            dateSpecificRules.add(new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(), terms));
        }
    }

    private void addWeekdayQuota() {
        if (random.chance(30)) {
            var rules = new TreeMap<>(random.oneOf(List.of(
                    Map.of(BookingRule.WEEK_MINUTES_MAX, 720),
                    Map.of(BookingRule.WEEK_RESERVATIONS_MAX, 4),
                    Map.of(BookingRule.MONTH_RESERVATIONS_MAX, 15))));
            List<DayOfWeek> weekdays = List.copyOf(
                    random.chance(70)
                            ? EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY)
                            : EnumSet.range(DayOfWeek.FRIDAY, DayOfWeek.SUNDAY));
            dateSpecificRules.add(new LibraryCommand.SetBookingRules(
                    new Scope(Layout.MAIN, ""), rules, new RuleTerms(Map.of(), Optional.empty(), weekdays, "")));
        }
    }

    private void addOpenTimeLimit() {
        set(Scope.ALL, 30, BookingRule.OPEN_MINUTES_MAX, 240, 480, 1_200);
        set(new Scope(Layout.MAIN, Layout.ROOMS), 15, BookingRule.OPEN_MINUTES_MAX, 180, 360);
    }

    /** Rooms are seldom reserved back to back, so some libraries have turnovers at their desks too. */
    private void addTurnovers() {
        set(Scope.ALL, 25, BookingRule.TURNOVER_MINUTES, 10, 30);
        set(new Scope(Layout.MAIN, Layout.ROOMS), 35, BookingRule.TURNOVER_MINUTES, 0, 15, 60);
        if (random.chance(15)) {
            var rules = new TreeMap<>(Map.of(BookingRule.TURNOVER_MINUTES, random.oneOf(0, 20)));
            var terms = new RuleTerms(Map.of(), Optional.empty(), List.of(DayOfWeek.WEDNESDAY), "");
            dateSpecificRules.add(new LibraryCommand.SetBookingRules(Scope.ALL, rules, terms));
        }
    }

    private void setText(Scope place, double percent, BookingRule rule, String... choices) {
        if (random.chance(percent)) {
            values.computeIfAbsent(place, any -> new TreeMap<>());
            texts.computeIfAbsent(place, any -> new TreeMap<>()).put(rule, random.oneOf(List.of(choices)));
        }
    }

    private void set(Scope place, double percent, BookingRule rule, int... choices) {
        if (random.chance(percent)) {
            values.computeIfAbsent(place, any -> new TreeMap<>()).put(rule, random.oneOf(choices));
        }
    }
}
