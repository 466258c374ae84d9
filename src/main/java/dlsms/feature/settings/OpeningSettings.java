package dlsms.feature.settings;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.TextRule;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.LocalTimeResolver;
import dlsms.service.PartialChanges;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads and sets the opening hours of places. Thread-safe. */
public final class OpeningSettings {

    private static final int SPANS_PER_DAY_MAX = 12;

    private final Gateway gateway;
    private final Holidays holidays;

    public OpeningSettings(Gateway gateway) {
        this.gateway = gateway;
        this.holidays = new Holidays(gateway, this);
    }

    /** Returns the service that imports holidays from a calendar file. */
    public Holidays holidays() {
        return holidays;
    }

    /** Returns each place's explicitly configured opening hours. */
    public List<OpeningHours> all(Call call) {
        return gateway.read(call, state -> List.copyOf(state.calendars().all()));
    }

    /** The calendar of a place, and its current local date. */
    public record EffectiveHours(Calendar calendar, LocalDate today) {}

    /**
     * Returns the opening hours in effect at a place, including inherited ones.
     *
     * @param area empty for the whole branch
     */
    public EffectiveHours readEffectiveHours(Call call, String branch, String area) {
        return gateway.read(
                        call,
                        state -> state.places()
                                .find(new Scope(branch, area))
                                .map(state.calendars()::at)
                                .map(calendar -> new EffectiveHours(calendar, calendar.day(gateway.now()))))
                .orElseThrow(() -> new FailureException(Refusal.BRANCH_UNKNOWN));
    }

    /**
     * @param zone the time zone. Absent to keep it, and blank to inherit it from the enclosing place
     * @param week empty to keep the weekly hours or, if the caller has seen them, to inherit them
     */
    public record RegularHoursInput(Optional<String> zone, SortedMap<DayOfWeek, List<OpenSpan>> week) {}

    /**
     * Sets a place's time zone, weekly hours and special days.
     *
     * @param cancelReservations whether to shorten or cancel the reservations that can't move; otherwise any
     *     such reservation causes a refusal
     */
    public OpeningHours set(
            Call call,
            Scope scope,
            RegularHoursInput regularHours,
            SortedMap<LocalDate, SpecialDay> specialDays,
            boolean cancelReservations) {
        return PartialChanges.apply(
                gateway,
                call,
                OpeningHours.class,
                commandBuilder(call, scope, regularHours, specialDays, cancelReservations));
    }

    /** What a change would do to opening hours, and to reservations if {@code cancelReservations} is true. */
    public record Preview(HoursPlan plan, ChangePreview effects) {}

    /** Previews {@link #set}. */
    public Preview preview(
            Call call, Scope scope, RegularHoursInput regularHours, SortedMap<LocalDate, SpecialDay> specialDays) {
        return preview(call, commandBuilder(call, scope, regularHours, specialDays, true), HoursChoices.NONE);
    }

    /** Returns a function that completes the input with the stored zone and week. */
    private Function<LibraryState, LibraryCommand.SetOpeningHours> commandBuilder(
            Call call,
            Scope scope,
            RegularHoursInput input,
            SortedMap<LocalDate, SpecialDay> specialDays,
            boolean cancelReservations) {
        Optional<ZoneOffsets> table = input.zone().flatMap(zone -> TimeZones.offsetTable(zone, gateway.now()));
        boolean keepsWeek = input.week().isEmpty() && !call.hasSeenSettings();
        Inputs.check(
                validateZone(input.zone().orElse(""), table),
                validateSpanCount("week", input.week().values()));
        return state -> {
            Optional<OpeningHours> stored = state.places().find(scope).flatMap(state.calendars()::get);
            var regular = new LibraryCommand.UsualHours(
                    input.zone().isPresent() ? table : stored.flatMap(OpeningHours::zone),
                    keepsWeek && stored.isPresent() ? stored.get().hours().week() : input.week());
            return check(
                    state,
                    new LibraryCommand.SetOpeningHours(
                            scope,
                            keepsWeek && input.zone().isEmpty() ? Optional.empty() : Optional.of(regular),
                            specialDays,
                            new TreeSet<>(),
                            cancelReservations));
        };
    }

    private static Optional<Failure> validateZone(String zone, Optional<ZoneOffsets> found) {
        return found.isPresent() || zone.isBlank()
                ? Optional.empty()
                : Optional.of(Inputs.invalid("time_zone", "'" + zone + "' is no time zone, such as Europe/Berlin"));
    }

    /**
     * Sets special days, whose hours differ from the weekly hours. Other special days are kept.
     *
     * @param call must have an input hash, because a retry may result in another command
     */
    public OpeningHours setSpecialDays(Call call, LibraryCommand.SetOpeningHours requested, HoursChoices choices) {
        Call withReason = call.withReasons(
                requested.special().values().stream().map(SpecialDay::reason).toList());
        HoursPlan plan = gateway.read(call, state -> HoursPlan.of(state, check(state, requested), choices));
        return gateway.change(withReason, plan.command(), OpeningHours.class);
    }

    /** Previews {@link #setSpecialDays}. */
    public Preview previewSpecialDays(Call call, LibraryCommand.SetOpeningHours requested, HoursChoices choices) {
        return preview(call, state -> check(state, requested), choices);
    }

    private Preview preview(
            Call call, Function<LibraryState, LibraryCommand.SetOpeningHours> builder, HoursChoices choices) {
        HoursPlan plan = gateway.read(call, state -> HoursPlan.of(state, builder.apply(state), choices));
        return new Preview(plan, ChangePreview.of(gateway, call, plan.command()));
    }

    private static LibraryCommand.SetOpeningHours check(LibraryState state, LibraryCommand.SetOpeningHours command) {
        Collection<SpecialDay> specialDays = command.special().values();
        Inputs.check(
                Inputs.place(command.scope()),
                validateSpanCount(
                        "special_days",
                        specialDays.stream().map(SpecialDay::open).toList()),
                specialDays.stream()
                        .flatMap(day -> Inputs.text(TextRule.REASON, day.reason()).stream())
                        .findFirst(),
                checkZone(state, command));
        return command;
    }

    /** Refuses times of day that would have no time zone. Closing whole days needs none. */
    private static Optional<Failure> checkZone(LibraryState state, LibraryCommand.SetOpeningHours command) {
        boolean hasTimes = Stream.concat(
                        command.usual().stream().flatMap(regular -> regular.week().values().stream()),
                        command.special().values().stream().map(SpecialDay::open))
                .anyMatch(spans -> !spans.isEmpty());
        Calendars calendars = state.places()
                .find(command.scope())
                .flatMap(place ->
                        command.usual().map(regular -> state.calendars().withZone(place, regular.zone())))
                .orElse(state.calendars());
        return hasTimes ? LocalTimeResolver.checkZone(state, calendars, command.scope()) : Optional.empty();
    }

    private static Optional<Failure> validateSpanCount(String field, Collection<List<OpenSpan>> days) {
        return days.stream().anyMatch(open -> open.size() > SPANS_PER_DAY_MAX)
                ? Optional.of(Inputs.invalid(field, "a day has at most " + SPANS_PER_DAY_MAX + " times of opening"))
                : Optional.empty();
    }
}
