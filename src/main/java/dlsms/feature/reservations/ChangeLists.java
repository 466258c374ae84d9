package dlsms.feature.reservations;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.command.ChangeListPreview;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.UserId;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.RecipientCounter;
import dlsms.service.Recipients;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Previews and makes lists of changes to reservations. Thread-safe. */
public final class ChangeLists {

    private static final Pattern PREVIEW_TOKEN = Pattern.compile("([0-9a-f]{16})?");

    private final Gateway gateway;
    private final Reservations reservations;

    public ChangeLists(Gateway gateway, Reservations reservations) {
        this.gateway = gateway;
        this.reservations = reservations;
    }

    /** @param users the users of the reservations that the list names */
    record Preview(ChangeListPreview changes, Timetable seats, Map<UserId, User> users, Recipients recipients) {}

    static ChangeReservations command(List<ChangeReservations.Change> changes, String previewToken) {
        ChangeReservations.checkSize(changes.size()).ifPresent(tooMany -> {
            throw new FailureException(tooMany);
        });
        Inputs.check(
                Inputs.require(!changes.isEmpty(), "changes", "changes must have at least one entry"),
                Inputs.require(
                        ChangeReservations.areDistinct(changes), "changes", "changes must name each reservation once"),
                Inputs.require(
                        PREVIEW_TOKEN.matcher(previewToken).matches(),
                        "preview_token",
                        "preview_token must be the token from a preview"));
        return new ChangeReservations(changes, previewToken);
    }

    /**
     * Adds the caller's proof of presence to the changes that can need one.
     *
     * @param code the code shown on a screen; may be empty
     */
    ChangeReservations withProofs(Call call, ChangeReservations command, String code) {
        return new ChangeReservations(
                command.changes().stream()
                        .map(change -> withProof(call, change, code))
                        .toList(),
                command.previewToken());
    }

    private ChangeReservations.Change withProof(Call call, ChangeReservations.Change change, String code) {
        ReservationId id = change.reservation();
        if (change instanceof ChangeReservations.CheckIn) {
            return new ChangeReservations.CheckIn(id, reservations.checkInProof(call, code, id));
        }
        return change instanceof ChangeReservations.Undo
                ? new ChangeReservations.Undo(id, reservations.proofFor(call, code, id))
                : change;
    }

    Preview preview(Call call, ChangeReservations command) {
        Inputs.check(Inputs.text(TextRule.REASON, call.actor().reason()));
        ChangeListPreview changes = tryOut(call, command);
        if (!gateway.has(Behaviour.CHANGE_LISTS)) {
            SingleChanges.commandFor(changes); // refuses what can't be made yet
        }
        // A second read lets the main loop answer other calls in between.
        return gateway.read(call.withLocalRead(), state -> withPeople(state, call.actor(), changes));
    }

    private ChangeListPreview tryOut(Call call, ChangeReservations command) {
        return gateway.readCostly(
                call, state -> gateway.machine().rules().preview(state, call.actor(), gateway.now(), command));
    }

    private static Preview withPeople(LibraryState state, Actor actor, ChangeListPreview changes) {
        Map<UserId, User> users = new TreeMap<>();
        for (ChangeListPreview.Item item : changes.items()) {
            item.current()
                    .map(Reservation::user)
                    .ifPresent(id -> users.put(id, state.accounts().getOrPlaceholder(id)));
        }
        Recipients recipients = new RecipientCounter()
                .addEvents(state, actor, changes.now(), changes.events())
                .counts();
        return new Preview(changes, state.timetable(), users, recipients);
    }

    /** Returns the reservation that results from each change that was made. */
    List<Reservations.Detail> apply(Call call, ChangeReservations command) {
        List<Reservation> results = gateway.has(Behaviour.CHANGE_LISTS)
                ? reservationsOf(gateway.propose(call, command).outcome())
                : gateway.orOriginalOutcome(call, () -> applyAlone(call, command), ChangeLists::reservationsOf);
        return gateway.read(
                call.withLocalRead(),
                state -> results.stream()
                        .map(each -> Reservations.detail(state, each))
                        .filter(each -> maySee(call.actor(), each))
                        .toList());
    }

    /** Staff can repeat a request after they have lost their rights. */
    private static boolean maySee(Actor caller, Reservations.Detail detail) {
        return detail.isVisibleTo(caller)
                || detail.reservation().party().guests().stream()
                        .anyMatch(guest -> guest.user().equals(caller.user()));
    }

    /** The older commands carry no token, so it is checked just before. */
    private List<Reservation> applyAlone(Call call, ChangeReservations command) {
        ChangeListPreview preview = tryOut(call, command);
        Optional<LibraryCommand> single = SingleChanges.commandFor(preview);
        preview.check(command.previewToken()).ifPresent(refusal -> {
            throw new FailureException(refusal);
        });
        return single.map(only -> reservationsOf(gateway.propose(call, only).outcome()))
                .orElse(List.of());
    }

    private static List<Reservation> reservationsOf(Outcome outcome) {
        return outcome instanceof Outcome.ReservedSeveral(List<Reservation> several)
                ? several
                : List.of(outcome.changedReservation().orElseThrow());
    }
}
