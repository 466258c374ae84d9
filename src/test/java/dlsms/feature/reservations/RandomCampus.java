package dlsms.feature.reservations;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Policy;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.SeatChanges;
import dlsms.feature.settings.RuleFiles;
import dlsms.service.DryRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/** A campus with a file of rules, and with random hours, closures, groups, quotas and turnovers. */
record RandomCampus(Campus campus, Random dice) {

    private static final LibraryRules RULES = new LibraryRules(Policy.DEFAULT);

    /** Returns the presets, or the files in the folder that the variable {@code RULE_SETS} names. */
    static Arbitrary<Path> ruleFiles() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(System.getenv().getOrDefault("RULE_SETS", "docs/using/rules")))) {
            return Arbitraries.of(files.sorted().toList());
        }
    }

    static RandomCampus of(Campus campus, Path ruleFile, long seed) throws IOException {
        var random = new RandomCampus(campus, new Random(seed));
        JsonElement file = JsonParser.parseString(Files.readString(ruleFile));
        JsonElement rules = file.isJsonObject() && file.getAsJsonObject().has("rules")
                ? file.getAsJsonObject().get("rules")
                : file;
        for (JsonElement each : rules.isJsonArray() ? rules.getAsJsonArray() : List.of(rules)) {
            JsonObject place = each.getAsJsonObject();
            if (place.has("area") && !place.has("branch")) {
                place.addProperty("branch", "Main");
            }
        }
        RuleFiles.commands(rules.toString()).stream()
                .map(LibraryCommand.SetBookingRules::scope)
                .filter(scope -> !scope.area().isEmpty() && !campus.library.state.hasPlace(scope.of("")))
                .forEach(scope -> campus.addSeat(scope.branch(), scope.area()));
        campus.sets(rules.toString());
        random.vary();
        return random;
    }

    private void vary() {
        campus.ann.joins(pick(List.of("doctoral", "faculty", "law", "guests")));
        if (dice.nextBoolean()) {
            setWeek(Scope.ALL, new OpenSpan(8 * 60, pick(List.of(18, 22, 26)) * 60));
        }
        if (dice.nextBoolean()) {
            setWeek(new Scope("Main", pick(List.of("Silent", "Groups"))), new OpenSpan(9 * 60 + 30, 16 * 60 + 50));
        }
        if (dice.nextInt(3) == 0) {
            var hours = new SpecialDay(dice.nextBoolean() ? List.of() : List.of(new OpenSpan(10 * 60, 15 * 60)), "");
            campus.library.does(new LibraryCommand.SetOpeningHours(
                    Scope.ALL,
                    Optional.empty(),
                    new TreeMap<>(Map.of(today().plusDays(1), hours)),
                    new TreeSet<>(),
                    false));
        }
        if (dice.nextBoolean()) {
            Instant start = now().plus(Duration.ofMinutes(dice.nextInt(1, 30 * 60)));
            var closure = new Slot(start, start.plus(Duration.ofMinutes(dice.nextInt(10, 300))));
            campus.changes(new SeatId(dice.nextInt(1, 5)), SeatChanges.closed(closure, "Repair"));
        }
        if (dice.nextBoolean()) {
            String rule = pick(List.of("day_minutes_max: 200", "week_minutes_max: 310", "turnover_minutes: 10"));
            campus.sets("{branch: 'Main', area: 'Silent', " + rule + "}");
        }
        campus.waitsUntil(now().plusSeconds(dice.nextInt(6 * 3_600)));
    }

    private void setWeek(Scope place, OpenSpan hours) {
        var week = new TreeMap<DayOfWeek, List<OpenSpan>>();
        Stream.of(DayOfWeek.values()).forEach(day -> week.put(day, List.of(hours)));
        var usual = new LibraryCommand.UsualHours(Optional.empty(), week);
        campus.library.does(
                new LibraryCommand.SetOpeningHours(place, Optional.of(usual), new TreeMap<>(), new TreeSet<>(), false));
    }

    <T> T pick(List<T> items) {
        return items.get(dice.nextInt(items.size()));
    }

    Instant now() {
        return campus.library.now();
    }

    LocalDate today() {
        return LocalDate.ofInstant(now(), ZoneOffset.UTC);
    }

    LibraryState state() {
        return campus.library.state;
    }

    boolean accepts(UserId user, LibraryCommand command) {
        return DryRun.of(RULES, state(), Library.student(user.value()), now(), command)
                .isAcceptedWithPresence();
    }

    boolean needsParty(UserId user, Seat seat, Instant start) {
        BookingRules rules = LibraryRules.rulesFor(state(), seat, user, start);
        return rules.value(BookingRule.PEOPLE_MIN).orElse(1) > 1
                || rules.value(BookingRule.CONFIRMATIONS_MIN).orElse(0) > 0;
    }

    Trials trialsFor(UserId user) {
        var reader = new Trials.Reader() {
            @Override
            public <R> R read(Function<LibraryState, R> query) {
                return query.apply(state());
            }
        };
        return new Trials(reader, RULES, Library.student(user.value()), now());
    }
}
