package dlsms.term;

import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.AbandonedSeat;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Staff who walk through an area, note where nobody sits, and later clear the seats that nobody returned to. */
final class Rounds implements Participant {

    /** What staff saw in a round that the system has accepted. The counts come from the building and the plan. */
    record Seen(Scope area, Instant start, int seats, int checkedIn, int empty, int unreserved) {}

    private record Unsent(Seen seen, PresenceCommand.FinishRound command, Instant connectedAt) {}

    private final SimulatedTerm term;
    private final SimulatedService service;
    private final LibraryState state;
    private final List<RandomEvent> events;
    private Optional<Unsent> unsent = Optional.empty();

    Rounds(SimulatedTerm term) {
        this.term = term;
        this.service = term.service;
        this.state = service.state();
        this.events = List.of(new RandomEvent("walks", 60, this::walk), new RandomEvent("clearing", 40, this::clear));
    }

    @Override
    public String name() {
        return "rounds";
    }

    @Override
    public void act(SeededRandom dice) {
        events.forEach(event -> event.act(dice));
        unsent.filter(round -> !round.connectedAt().isAfter(service.now()) && !service.isDown())
                .ifPresent(this::finish);
    }

    /** Walks through an area where somebody is checked in. Every third phone has no connection for a while. */
    private void walk(SeededRandom dice) {
        if (unsent.isPresent() || service.isDown()) {
            return;
        }
        dice.anyOf(state.seats().stream()
                        .filter(seat -> checkedInAt(seat).isPresent())
                        .toList())
                .ifPresent(seat -> {
                    Duration delay = dice.chance(33) ? dice.minutes(5, dice.oneOf(20, 20, 90)) : Duration.ZERO;
                    unsent = Optional.of(look(Scope.of(seat), service.now().plus(delay)));
                });
    }

    private Unsent look(Scope area, Instant connectedAt) {
        Instant now = service.now();
        var moment = new Slot(now, now.plusMillis(1));
        List<PresenceCommand.EmptySeat> empty = new ArrayList<>();
        int seats = 0;
        int checkedIn = 0;
        int unreserved = 0;
        for (Seat seat : state.seats()) {
            Optional<Reservation> holder = checkedInAt(seat);
            if (!area.contains(seat) || seat.isClosed(moment) && holder.isEmpty()) {
                continue;
            }
            boolean isUsed = term.building.sittingAt(seat.id()).findAny().isPresent()
                    || term.building.problemAt(seat.id()).equals(Optional.of(SeatProblem.Kind.OCCUPIED));
            seats += 1;
            if (holder.isPresent()) {
                checkedIn += 1;
                if (!isUsed) {
                    empty.add(new PresenceCommand.EmptySeat(holder.get().id(), now));
                }
            } else if (isUsed && !state.schedule(seat.id()).orElseThrow().isTaken(moment)) {
                unreserved += 1;
            }
        }
        return new Unsent(
                new Seen(area, now, seats, checkedIn, empty.size(), unreserved),
                new PresenceCommand.FinishRound(area, now, seats, checkedIn, empty, unreserved),
                connectedAt);
    }

    /** Returns the reservation that makes the seat grey on the plan. */
    private Optional<Reservation> checkedInAt(Seat seat) {
        return state.findOverlapping(
                        seat.id(), new Slot(service.now(), service.now().plusMillis(1)))
                .filter(held -> held.status() == Reservation.Status.CHECKED_IN && !held.isAway());
    }

    private void finish(Unsent round) {
        if (!(service.send(round.command()) instanceof Outcome.Rejected)) {
            term.rounds.add(round.seen());
        }
        unsent = Optional.empty();
    }

    private void clear(SeededRandom dice) {
        dice.anyOf(state.timetable().seats().stream()
                        .flatMap(schedule -> AbandonedSeat.of(schedule, service.now()).stream())
                        .toList())
                .ifPresent(abandoned -> service.send(
                        new PresenceCommand.ClearSeat(abandoned.seat().id())));
    }
}
