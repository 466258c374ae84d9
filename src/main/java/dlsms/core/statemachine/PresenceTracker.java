package dlsms.core.statemachine;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Scope;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Publishes presence data to other threads. Devices' last-seen times are not part of the state: each node reads them
 * from the log and loses them on restart. Written by the main loop's thread, and readable by any thread.
 */
public final class PresenceTracker {

    private final Map<Scope, Instant> screenLastSeen = new ConcurrentHashMap<>();
    private final Map<UserId, KeyUse> lastKeyUses = new ConcurrentHashMap<>();
    private volatile boolean isProofRuleSet;
    private volatile long offlineAreaCount;

    /** A device's use of its key. The fields are those of {@link CredentialCommand.NoteKeyUse}. */
    public record KeyUse(String kind, Scope place, Instant time) {}

    PresenceTracker() {}

    void onApplied(LibraryCommand command, Instant stamp, LibraryState state) {
        if (command instanceof PresenceCommand.SeeScreen(Scope place)) {
            screenLastSeen.put(place, stamp);
            load(state);
        } else if (command instanceof CredentialCommand.NoteKeyUse(UserId device, String kind, Scope place)) {
            lastKeyUses.put(device, new KeyUse(kind, place, stamp));
        } else if (command instanceof PresenceCommand.SuspendPresence
                || command.withoutPrecondition() instanceof LibraryCommand.SetBookingRules) {
            load(state);
        }
    }

    void load(LibraryState state) {
        isProofRuleSet = state.rules().isSet(BookingRule.PRESENCE);
        offlineAreaCount = state.places().areasWithScreensOffline().size();
    }

    /** Returns whether the presence rule is set in any scope. */
    public boolean isProofRuleSet() {
        return isProofRuleSet;
    }

    /** Returns the number of areas that need no code because their screens are offline. */
    public long offlineAreaCount() {
        return offlineAreaCount;
    }

    /** Returns the last reported use of a key by the device with this account. */
    public Optional<KeyUse> lastKeyUse(UserId device) {
        return Optional.ofNullable(lastKeyUses.get(device));
    }

    /** Returns when a screen for the area, or for its whole branch, last fetched a code. */
    public Optional<Instant> screenLastSeen(Scope place) {
        return Stream.of(place, new Scope(place.branch(), ""))
                .map(screenLastSeen::get)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder());
    }
}
