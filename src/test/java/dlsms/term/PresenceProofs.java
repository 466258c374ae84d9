package dlsms.term;

import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import java.util.Optional;
import java.util.function.Function;

/** How a student in the building proves their presence: with no more than the page asks for. */
record PresenceProofs(UserView pages) {

    /** Checks in on the page or by scanning a screen, and returns whether that was accepted. */
    boolean checkIn(Reservation due, SeededRandom dice) {
        SimulatedService service = pages.service();
        UserId user = pages.person().id();
        Outcome outcome = proofFor(due.seat(), pages.rules(due)).equals(Optional.of(Proof.CODE)) && dice.chance(50)
                ? service.send(
                        pages.person().actor(),
                        new PresenceCommand.Arrive(
                                user,
                                Scope.of(pages.seat(due.seat())),
                                service.now(),
                                service.reservations().concernedByArrival(user, service.now())))
                : send(due, proof -> new LibraryCommand.CheckIn(due.id(), proof));
        return !(outcome instanceof Outcome.Rejected);
    }

    Outcome send(Reservation about, Function<Optional<Proof>, LibraryCommand> command) {
        return pages.service().send(pages.person().actor(), command.apply(proofFor(about.seat(), pages.rules(about))));
    }

    /** Sends a command about a seat in the student's usual branch. */
    Outcome send(SeatId about, Function<Optional<Proof>, LibraryCommand> command) {
        BookingRules rules = pages.rules(pages.seat(about).area(), pages.today());
        return pages.service().send(pages.person().actor(), command.apply(proofFor(about, rules)));
    }

    private Optional<Proof> proofFor(SeatId seat, BookingRules rules) {
        return switch (PresenceRequirement.of(rules)) {
            case NONE -> Optional.empty();
            case NETWORK -> Optional.of(Proof.NETWORK);
            case CODE -> isScreenOff(seat) ? Optional.empty() : Optional.of(Proof.CODE);
            case DESK -> Optional.of(Proof.DESK);
        };
    }

    private boolean isScreenOff(SeatId seat) {
        return pages.service().state().places().areasWithScreensOffline().contains(Scope.of(pages.seat(seat)));
    }
}
