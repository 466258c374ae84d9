package dlsms.feature.presence;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.AbandonedSeat;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.TextRule;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Use cases for rounds, and for the seats that staff should clear. */
final class Rounds {

    private static final Logger LOG = LoggerFactory.getLogger(Rounds.class);

    private static final int EMPTY_SEATS_MAX = 2_000;

    /** Totals can't be corrected, so a round from a device with a wrong year is refused. */
    private static final Duration ROUND_AGE_MAX = Duration.ofDays(360);

    private final Gateway gateway;

    Rounds(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Returns the reservations whose holders were asked to return. */
    List<Reservation> finish(Call call, PresenceCommand.FinishRound round) {
        Scope area = round.area();
        int emptyCount = round.emptySeats().size();
        long distinctCount = round.emptySeats().stream()
                .map(PresenceCommand.EmptySeat::reservation)
                .distinct()
                .count();
        Inputs.check(
                Inputs.required(TextRule.AREA, area.area()),
                Inputs.place(area),
                Inputs.require(
                        round.start().isAfter(gateway.now().minus(ROUND_AGE_MAX)),
                        "start_time",
                        "start_time must be within the last " + ROUND_AGE_MAX.toDays() + " days"),
                Inputs.between("empty_seats", emptyCount, 0, EMPTY_SEATS_MAX),
                Inputs.require(distinctCount == emptyCount, "empty_seats", "empty_seats names a reservation twice"));
        int seatCount = round.seatCount();
        Inputs.check(
                Inputs.between("seat_count", seatCount, 1, countSeats(call, area)),
                Inputs.between("checked_in_count", round.checkedInCount(), emptyCount, seatCount),
                Inputs.between("unreserved_count", round.unreservedCount(), 0, seatCount - round.checkedInCount()));
        List<Reservation> reported =
                gateway.propose(call, round, Outcome.ReservedSeveral.class).reservations();
        if (!call.basis().isReplayed()) {
            LOG.info(
                    "event=round-finished branch=\"{}\" area=\"{}\" checked_in={} empty={} reported={} unreserved={}",
                    area.branch(),
                    area.area(),
                    round.checkedInCount(),
                    emptyCount,
                    reported.size(),
                    round.unreservedCount());
        }
        return reported;
    }

    private int countSeats(Call call, Scope area) {
        return gateway.readBranch(
                call,
                area.branch(),
                (state, branch) -> state.places()
                        .find(area)
                        .filter(state::hasPlace)
                        .map(place -> state.seatIndex().seatsIn(place).cardinality())
                        .orElseThrow(() -> new FailureException(Refusal.AREA_UNKNOWN)));
    }

    List<AbandonedSeat> seatsToClear(Call call, String branchName) {
        record BranchSeats(String branch, Timetable timetable) {}
        BranchSeats read =
                gateway.readBranch(call, branchName, (state, branch) -> new BranchSeats(branch, state.timetable()));
        Instant now = gateway.now();
        return Blocking.compute(() -> read.timetable().seats().stream()
                .filter(schedule -> schedule.seat().branch().equals(read.branch()))
                .flatMap(schedule -> AbandonedSeat.of(schedule, now).stream())
                .toList());
    }

    void clear(Call call, SeatId seat) {
        gateway.propose(call, new PresenceCommand.ClearSeat(seat));
    }
}
