package dlsms.feature.settings;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.TextRule;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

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
    public CompletableFuture<Result<List<OpeningHours>>> all(Call call) {
        return gateway.read(call, state -> List.copyOf(state.calendars().all()));
    }

    /** The calendar of a place, and its current local date. */
    public record EffectiveHours(Calendar calendar, LocalDate today) {}

    /**
     * Returns the opening hours in effect at a place, including inherited ones.
     *
     * @param area empty for the whole branch
     */
    public CompletableFuture<Result<EffectiveHours>> readEffectiveHours(Call call, String branch, String area) {
        return gateway.read(
                        call,
                        state -> state.places()
                                .find(new Scope(branch, area))
                                .map(state.calendars()::at)
                                .map(calendar -> new EffectiveHours(calendar, calendar.day(gateway.now()))))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.BRANCH_UNKNOWN)));
    }

    /** @param zone the time zone; empty to inherit it from the enclosing place */
    public record RegularHoursInput(String zone, SortedMap<DayOfWeek, List<OpenSpan>> week) {}

    /**
     * Sets a place's time zone, weekly hours and special days.
     *
     * @param cancelReservations whether to shorten or cancel reservations at times that become closed; otherwise any
     *     such reservation causes a refusal
     */
    public CompletableFuture<Result<OpeningHours>> set(
            Call call,
            Scope scope,
            RegularHoursInput regularHours,
            SortedMap<LocalDate, SpecialDay> specialDays,
            boolean cancelReservations) {
        return buildSetHoursCommand(scope, regularHours, specialDays, cancelReservations)
                .then(command -> set(call, command));
    }

    /** Previews the effect of {@link #set} on reservations when {@code cancelReservations} is true. */
    public CompletableFuture<Result<ChangePreview>> preview(
            Call call, Scope scope, RegularHoursInput regularHours, SortedMap<LocalDate, SpecialDay> specialDays) {
        return buildSetHoursCommand(scope, regularHours, specialDays, true).then(command -> preview(call, command));
    }

    private Result<LibraryCommand.SetOpeningHours> buildSetHoursCommand(
            Scope scope,
            RegularHoursInput regularHours,
            SortedMap<LocalDate, SpecialDay> specialDays,
            boolean cancelReservations) {
        Optional<ZoneOffsets> table = TimeZones.offsetTable(regularHours.zone(), gateway.now());
        return Inputs.check(
                        validateZone(regularHours.zone(), table),
                        validateSpanCount("week", regularHours.week().values()))
                .map(valid -> new LibraryCommand.SetOpeningHours(
                        scope,
                        Optional.of(new LibraryCommand.UsualHours(table, regularHours.week())),
                        specialDays,
                        new TreeSet<>(),
                        cancelReservations));
    }

    private static Optional<Failure> validateZone(String zone, Optional<ZoneOffsets> found) {
        return found.isPresent() || zone.isBlank()
                ? Optional.empty()
                : Optional.of(Inputs.invalid("time_zone", "'" + zone + "' is no time zone, such as Europe/Berlin"));
    }

    /**
     * Sets special days, whose hours differ from the weekly hours. Other special days are kept.
     *
     * @param revertedDates the days that revert to the weekly hours
     * @param cancelReservations whether to shorten or cancel reservations at times that become closed; otherwise any
     *     such reservation causes a refusal
     */
    public CompletableFuture<Result<OpeningHours>> setSpecialDays(
            Call call,
            Scope scope,
            SortedMap<LocalDate, SpecialDay> specialDays,
            SortedSet<LocalDate> revertedDates,
            boolean cancelReservations) {
        String reasons = specialDays.values().stream()
                .map(SpecialDay::reason)
                .filter(reason -> !reason.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
        return set(
                call.withReason(TextRule.REASON.problem(reasons).isEmpty() ? reasons : ""),
                new LibraryCommand.SetOpeningHours(
                        scope, Optional.empty(), specialDays, revertedDates, cancelReservations));
    }

    /** Previews the effect of {@link #setSpecialDays} on reservations when {@code cancelReservations} is true. */
    public CompletableFuture<Result<ChangePreview>> previewSpecialDays(
            Call call, Scope scope, SortedMap<LocalDate, SpecialDay> specialDays, SortedSet<LocalDate> revertedDates) {
        return preview(
                call, new LibraryCommand.SetOpeningHours(scope, Optional.empty(), specialDays, revertedDates, true));
    }

    private CompletableFuture<Result<OpeningHours>> set(Call call, LibraryCommand.SetOpeningHours command) {
        return check(command).then(valid -> gateway.change(call, command, OpeningHours.class));
    }

    private CompletableFuture<Result<ChangePreview>> preview(Call call, LibraryCommand.SetOpeningHours command) {
        return check(command).then(valid -> ChangePreview.of(gateway, call, command));
    }

    private static Result<Inputs.Success> check(LibraryCommand.SetOpeningHours command) {
        var specialDays = new TreeMap<>(command.special());
        return Inputs.check(
                Inputs.place(command.scope()),
                validateSpanCount(
                        "special_days",
                        specialDays.values().stream().map(SpecialDay::open).toList()),
                specialDays.values().stream()
                        .flatMap(day -> Inputs.text(TextRule.REASON, day.reason()).stream())
                        .findFirst());
    }

    private static Optional<Failure> validateSpanCount(String field, java.util.Collection<List<OpenSpan>> days) {
        return days.stream().anyMatch(open -> open.size() > SPANS_PER_DAY_MAX)
                ? Optional.of(Inputs.invalid(field, "a day has at most " + SPANS_PER_DAY_MAX + " times of opening"))
                : Optional.empty();
    }
}
