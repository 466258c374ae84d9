package dlsms.feature.messages.text;

import dlsms.core.model.Guest;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.UserId;
import java.util.List;
import java.util.Optional;

/**
 * The other people whom a message about a room names. Names are read when the message is sent, so that the queue holds
 * none of an erased account. A reader gets only the names that the pages show them.
 *
 * @param host empty in a message to the host, or if the host's account is erased
 * @param guests the guests whose answer the message reports to the host
 */
public record PartyNames(String host, List<String> guests) {

    public static final PartyNames NONE = new PartyNames("", List.of());

    public static PartyNames read(LibraryState state, PersonalNotice notice, User reader) {
        if (notice.reservation().isEmpty()) {
            return NONE;
        }
        Reservation room = notice.reservation().get();
        if (room.user().equals(reader.id())) {
            return new PartyNames("", guestNames(state, notice, room));
        }
        boolean hasLostRights = notice.kind() == PersonalNotice.Kind.APPROVAL_REQUESTED
                && state.seat(room.seat())
                        .filter(seat -> reader.rights().has(Permission.MANAGE, seat.branch()))
                        .isEmpty();
        return hasLostRights ? NONE : new PartyNames(name(state, room.user()).orElse(""), List.of());
    }

    private static List<String> guestNames(LibraryState state, PersonalNotice notice, Reservation room) {
        if (notice.kind() == PersonalNotice.Kind.GUESTS_CONFIRMED) {
            return room.party().confirmedGuests().stream()
                    .flatMap(guest -> name(state, guest).stream())
                    .toList();
        }
        return notice.details().guest().flatMap(guest -> knownAs(state, guest)).stream()
                .toList();
    }

    /** Until a guest confirms, the host sees only the ID or address that they entered. */
    private static Optional<String> knownAs(LibraryState state, Guest guest) {
        return guest.hasConfirmed()
                ? name(state, guest.user())
                : account(state, guest.user()).flatMap(guest::enteredIdentifier);
    }

    private static Optional<String> name(LibraryState state, UserId user) {
        return account(state, user).map(User::name).map(MessageText::withoutLinks);
    }

    private static Optional<User> account(LibraryState state, UserId user) {
        return state.user(user).filter(account -> !account.isErased());
    }
}
