package dlsms.core.rules;

import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Capacity;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import java.util.Optional;

/** Rules for initializing the cluster, adding users and seats, and the operator's no-op command. */
final class CatalogueRules {

    private static final String NO_OPERATION = "noop";

    private final Policy policy;

    CatalogueRules(Policy policy) {
        this.policy = policy;
    }

    /** Initializes the cluster. A repeated command succeeds without changing anything. */
    Decision found(RuleContext context, SeatCommand.InitializeCluster command) {
        return context.state().cluster().isPresent()
                ? Decision.of(new Outcome.Done())
                : Decision.of(new Outcome.Done(), new SeatEvent.ClusterInitialized(command.cluster()));
    }

    /** Registers a user. Anybody may register a student, but only staff may register staff. */
    Decision register(RuleContext context, SeatCommand.Register command) {
        return registrationRefused(context, command).map(Decision::of).orElseGet(() -> {
            var id = new UserId(context.state().lastIds().user() + 1);
            var user = new User(
                    id,
                    command.studentId(),
                    command.name(),
                    command.passwordHash(),
                    command.role(),
                    context.now(),
                    AccountStanding.NEW);
            return Decision.of(new Outcome.Registered(user), SeatEvent.Changed.added(Cause.USER_REGISTERED, user));
        });
    }

    private Optional<Outcome> registrationRefused(RuleContext context, SeatCommand.Register command) {
        if (command.role() == Role.STAFF && !context.actor().staff()) {
            return Optional.of(Refusal.NOT_ALLOWED.rejected());
        }
        if (context.state().isTaken(command.studentId(), new UserId(0))) {
            return Optional.of(Refusal.STUDENT_ID_TAKEN.rejected());
        }
        if (Capacity.users(context.state()) >= policy.usersMax()) {
            return Optional.of(Refusal.limitReached("usersMax", policy.usersMax()));
        }
        return Optional.empty();
    }

    Decision addSeat(RuleContext context, SeatCommand.AddSeat command) {
        if (!Capacity.hasRoomForSeat(context.state(), policy)) {
            return Decision.of(Refusal.limitReached("seatsMax", policy.seatsMax()));
        }
        var seat = new Seat(
                new SeatId(context.state().lastIds().seat() + 1),
                context.branch(command.branch()),
                context.area(command.area()),
                command.power(),
                command.monitor(),
                command.maintenance(),
                "",
                SeatDetails.USUAL);
        return Decision.of(new Outcome.SeatAdded(seat), SeatEvent.Changed.added(Cause.SEAT_ADDED, seat));
    }

    Decision operation(RuleContext context, SeatCommand.Operation command) {
        String text = command.text().isEmpty() ? NO_OPERATION : command.text();
        return Decision.of(new Outcome.Executed(text), new SeatEvent.OperationExecuted(text, command.sourceId()));
    }
}
