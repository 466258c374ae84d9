package dlsms.feature.reservations;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.LocalPeriod;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeriesPreview;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LibraryCommand.ReserveSeveral;
import dlsms.core.model.command.LibraryCommand.SeatTime;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Builds the commands that make several reservations atomically, and reads their results. A request names either
 * specific seats, optionally repeated every week or every two weeks, or criteria for choosing seats. Thread-safe.
 */
public final class BatchReservations {

    private static final int INTERVAL_WEEKS_MAX = 2;

    private final Gateway gateway;

    public BatchReservations(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * @param weeks the number of weeks with reservations; 1 for no repetition
     * @param intervalWeeks 1 for every week, 2 for every two weeks
     */
    public record Repetition(int weeks, int intervalWeeks) {}

    ReserveSeveral seriesCommand(
            Call call, UserId user, List<SeatTime> requested, Repetition repetition, PartyRequest party) {
        validate(requested, repetition, party);
        return new ReserveSeveral(user, gateway.read(call, state -> repeat(state, requested, repetition)), party);
    }

    /** Returns what would become of each date, without reserving. */
    List<SeriesPreview.Date> preview(
            Call call, UserId user, List<SeatTime> requested, Repetition repetition, PartyRequest party) {
        Inputs.check(Inputs.checkMayQueryUser(call, user));
        validate(requested, repetition, party);
        Trials trials = Trials.of(gateway, call);
        var command = new ReserveSeveral(user, trials.read(state -> repeat(state, requested, repetition)), party);
        SeriesPreview.Dates tried = SeriesPreview.Dates.NONE_YET;
        while (!tried.isComplete()) {
            tried = withNextDates(trials, command, tried);
        }
        return tried.dates();
    }

    private static SeriesPreview.Dates withNextDates(
            Trials trials, ReserveSeveral command, SeriesPreview.Dates earlier) {
        SeriesPreview preview =
                trials.read(state -> trials.rules().preview(state, trials.actor(), trials.now(), command, earlier));
        return switch (preview) {
            case SeriesPreview.Dates dates -> dates;
            case SeriesPreview.Refused(Outcome.Rejected refusal) -> throw new FailureException(refusal);
        };
    }

    private static void validate(List<SeatTime> requested, Repetition repetition, PartyRequest party) {
        Inputs.check(
                validate(requested, repetition.weeks()),
                Inputs.between("interval_weeks", repetition.intervalWeeks(), 1, INTERVAL_WEEKS_MAX),
                checkInvitationCount(requested.size() * (long) repetition.weeks(), party));
    }

    List<Reservations.Detail> withDetails(Call call, Outcome outcome) {
        return toAnySeatResult(call, outcome).reservations();
    }

    /** The new reservations, or the user's waitlist entry if no matching seats were free. */
    public record AnySeatResult(List<Reservations.Detail> reservations, Optional<Waitlist.EntryView> waitlistEntry) {}

    static LibraryCommand.ReserveAny anySeatCommand(SeatCriteria criteria, int together, boolean joinsWaitlist) {
        Inputs.check(
                Inputs.between("together", together, 1, LibraryCommand.ReserveAny.ADJACENT_SEATS_MAX),
                checkInvitationCount(together, criteria.party()));
        return new LibraryCommand.ReserveAny(criteria, together, joinsWaitlist);
    }

    AnySeatResult toAnySeatResult(Call call, Outcome outcome) {
        return gateway.read(call.withLocalRead(), state -> toAnySeatResult(state, outcome));
    }

    private AnySeatResult toAnySeatResult(LibraryState state, Outcome outcome) {
        if (outcome instanceof Outcome.WaitlistJoined(WaitlistEntry entry)) {
            return new AnySeatResult(List.of(), Optional.of(Waitlist.EntryView.ofJoined(state, entry, gateway.now())));
        }
        List<Reservation> created = ((Outcome.ReservedSeveral) outcome).reservations();
        return new AnySeatResult(
                created.stream().map(each -> Reservations.detail(state, each)).toList(), Optional.empty());
    }

    /** Limits the number of invitations, because each invitation triggers a message. */
    private static Optional<Failure> checkInvitationCount(long reservations, PartyRequest party) {
        return reservations * party.guests().size() <= ReserveSeveral.RESERVATIONS_MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE,
                        "guests",
                        "guests times reservations is at most " + ReserveSeveral.RESERVATIONS_MAX));
    }

    private static Optional<Failure> validate(List<SeatTime> requested, int weeks) {
        if (requested.isEmpty()) {
            return Optional.of(Failure.Invalid.of(
                    Failure.InvalidReason.BAD_VALUE, "reservations", "reservations must name at least one seat"));
        }
        return weeks >= 1 && (long) requested.size() * weeks <= ReserveSeveral.RESERVATIONS_MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE,
                        "weeks",
                        "weeks is at least 1, and reservations times weeks at most "
                                + ReserveSeveral.RESERVATIONS_MAX));
    }

    /** Repeats the slots at the same local time, even across a daylight saving change. */
    private static List<SeatTime> repeat(LibraryState state, List<SeatTime> requested, Repetition repetition) {
        return IntStream.range(0, repetition.weeks())
                .mapToObj(date -> date * repetition.intervalWeeks())
                .flatMap(week -> requested.stream().map(each -> week == 0 ? each : plusWeeks(state, each, week)))
                .toList();
    }

    private static SeatTime plusWeeks(LibraryState state, SeatTime requested, int weeks) {
        ZoneOffsets zone = state.seat(requested.seat())
                .map(seat -> state.calendars().at(seat).zone())
                .orElse(ZoneOffsets.UTC);
        Slot first = requested.slot();
        Slot slot = LocalPeriod.of(first, zone).plusDays(7L * weeks).toSlot(zone);
        // A start in the skipped hour moves forward, and may reach the end. The slot then keeps its length.
        Instant end = slot.length().isPositive() ? slot.end() : slot.start().plus(first.length());
        Inputs.check(Inputs.staysInRange("weeks", LocalDate.ofInstant(end, ZoneOffset.UTC)));
        return new SeatTime(requested.seat(), new Slot(slot.start(), end));
    }
}
