package dlsms.core.rules.settings;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetention;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Ownership;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Capacity;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Rules for initializing the cluster, adding users and seats, and the operator's no-op command. */
public final class CatalogueRules {

    private static final String NO_OPERATION = "noop";

    private final Policy policy;

    public CatalogueRules(Policy policy) {
        this.policy = policy;
    }

    /** Initializes the cluster. A repeated command succeeds without changing anything. */
    public Decision initializeCluster(RuleContext context, LibraryCommand.InitializeCluster command) {
        if (context.state().cluster().isPresent()) {
            return Decision.of(new Outcome.Done());
        }
        var initialized = Decision.of(new Outcome.Done(), new LibraryEvent.ClusterInitialized(command.cluster()));
        if (!context.has(Behaviour.DEFAULT_NAME_RETENTION)) {
            return initialized;
        }
        // A new cluster has nothing older than the cutoff, which saves the first sweep its entry in the log.
        Instant cutoff = NameRetention.DEFAULT.cutoff(context.now()).orElseThrow();
        return initialized.followedBy(List.of(
                new NameRetentionEvent.NamesKept(0, NameRetention.DEFAULT.days()),
                new NameRetentionEvent.NamesDropped(cutoff, List.of(), List.of(), List.of())));
    }

    /** Registers a user. Anybody may register a student, but only staff may register staff. */
    public Decision register(RuleContext context, LibraryCommand.Register command) {
        return checkRegistration(context, command).map(Decision::of).orElseGet(() -> {
            var id = new UserId(context.state().lastIds().user() + 1);
            var user = new User(
                            id,
                            command.studentId(),
                            command.name(),
                            command.passwordHash(),
                            command.role(),
                            context.now(),
                            AccountDetails.NEW)
                    .with(ownershipOfNewAccount(context));
            return Decision.of(new Outcome.Registered(user), LibraryEvent.Changed.added(Cause.USER_REGISTERED, user));
        });
    }

    private static Ownership ownershipOfNewAccount(RuleContext context) {
        if (!context.has(Behaviour.SELF_REGISTRATION_CHECK)) {
            return Ownership.UNRECORDED;
        }
        return context.actor().isStaff() ? Ownership.VERIFIED : Ownership.CLAIMED;
    }

    private Optional<Outcome> checkRegistration(RuleContext context, LibraryCommand.Register command) {
        if (command.role() == Role.STAFF && !context.actor().isStaff()) {
            return Optional.of(Refusal.NOT_ALLOWED.rejected());
        }
        if (context.state().isStudentIdTaken(command.studentId(), new UserId(0))) {
            return Optional.of(Refusal.STUDENT_ID_TAKEN.rejected());
        }
        if (Capacity.countUsers(context.state()) >= policy.usersMax()) {
            return Optional.of(Refusal.limitReached("usersMax", policy.usersMax()));
        }
        return Optional.empty();
    }

    public Decision addSeat(RuleContext context, LibraryCommand.AddSeat command) {
        if (!Capacity.hasRoomForSeats(context.state(), 1, policy)) {
            return Decision.of(Refusal.limitReached("seatsMax", policy.seatsMax()));
        }
        String branch = context.state().places().resolveBranch(command.branch());
        var seat = new Seat(
                new SeatId(context.state().lastIds().seat() + 1),
                branch,
                context.state().places().resolveArea(branch, command.area()),
                command.power(),
                command.monitor(),
                command.maintenance(),
                "",
                SeatDetails.DEFAULT);
        Optional<Outcome.Rejected> refusal = PlaceRules.checkPlaceOf(context, seat);
        if (refusal.isPresent()) {
            return Decision.of(refusal.get());
        }
        return Decision.of(new Outcome.SeatAdded(seat), LibraryEvent.Changed.added(Cause.SEAT_ADDED, seat))
                .followedBy(
                        new TypedSpelling(context).addArea(seat, command.area()).nameNewAreas());
    }

    public Decision recordOperation(LibraryCommand.Operation command) {
        String text = command.text().isEmpty() ? NO_OPERATION : command.text();
        return Decision.of(new Outcome.Executed(text), new LibraryEvent.OperationExecuted(text, command.sourceId()));
    }
}
