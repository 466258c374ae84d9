package dlsms.core.statemachine;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.DailyDrawRecord;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks a version per branch: the index of the last log entry that changed its seats, reservations or waitlist offers.
 * Confined to the main loop's thread.
 *
 * <p>A branch's data always equals its data as of that log index, so two nodes of a cluster with the same version have
 * the same data for the branch. The version may be later than the last change: after a restart, all versions start at
 * the loaded state's index.
 */
final class BranchVersions {

    private long defaultVersion; // the version of all branches that are not in the map
    private final SortedMap<String, Long> versions = new TreeMap<>();
    private long highestVersion;
    private long catalogueVersion;
    private long settingsVersion;

    BranchVersions(long loadedIndex) {
        this.defaultVersion = loadedIndex;
        this.highestVersion = loadedIndex;
        this.catalogueVersion = loadedIndex;
        this.settingsVersion = loadedIndex;
    }

    /**
     * Returns the branch's version. A branch that doesn't exist yet also has a version, which changes when its first
     * seat is added.
     */
    long versionOf(String branch) {
        return versions.getOrDefault(branch, defaultVersion);
    }

    /** Returns the highest version of all branches. */
    long highestVersion() {
        return highestVersion;
    }

    /** Returns the seat catalogue's version, which ignores reservations. */
    long catalogueVersion() {
        return catalogueVersion;
    }

    /** Returns the version of all places' opening hours, booking rules and details. */
    long settingsVersion() {
        return settingsVersion;
    }

    /** @param before the state before {@code event} is applied */
    void beforeEvent(long logIndex, LibraryEvent event, LibraryState before) {
        event.recordChange().filter(changed -> !recordsOnlyArrival(changed)).ifPresent(changed -> {
            changed.before().ifPresent(record -> bumpVersionFor(logIndex, record, before));
            changed.after().ifPresent(record -> bumpVersionFor(logIndex, record, before));
        });
        List<Reservation> deletedReservations = switch (event) {
            case LibraryEvent.HistoryDropped history -> history.reservations();
            case NameRetentionEvent.NamesDropped names -> names.records();
            default -> List.of();
        };
        if (!deletedReservations.isEmpty()) {
            // Reservations that were already evicted from memory are not shown, so deleting them changes no version.
            onEvicted(
                    logIndex,
                    deletedReservations.stream()
                            .filter(each -> before.reservation(each.id()).isPresent())
                            .toList(),
                    before);
        }
    }

    /** No list shows the time of an arrival, so a repeated check-in leaves the cached lists valid. */
    private static boolean recordsOnlyArrival(LibraryEvent.Changed changed) {
        return changed.cause() == Cause.PARTY_PRESENCE_CHANGED
                && changed.before().orElseThrow() instanceof Reservation before
                && changed.record() instanceof Reservation after
                && before.party().equals(after.party());
    }

    private void bumpVersionFor(long logIndex, StateRecord record, LibraryState state) {
        if (record instanceof PlaceRecord) {
            settingsVersion = logIndex;
        }
        switch (record) {
            case Seat seat -> {
                bumpVersion(seat.branch(), logIndex);
                catalogueVersion = logIndex;
            }
            case Reservation reservation -> bumpVersion(reservation.seat(), logIndex, state);
            case User user -> {}
            case WaitlistEntry entry -> entry.offer().ifPresent(offer -> bumpVersion(offer.seat(), logIndex, state));
            case BookingRules rules when rules.has(BookingRule.TURNOVER_MINUTES) -> bumpAllVersions(logIndex);
            case BookingRules rules -> {}
            case PlaceDetails details -> {}
            case LoanRecord _, DailyDrawRecord _, CustomTexts _ -> {}
            case OpeningHours hours -> bumpAllVersions(logIndex);
        }
    }

    /**
     * Raises the versions for reservations evicted from memory: queries about the past now show their seats as free.
     */
    void onEvicted(long logIndex, List<Reservation> reservations, LibraryState state) {
        reservations.forEach(reservation -> bumpVersion(reservation.seat(), logIndex, state));
    }

    private void bumpVersion(SeatId seat, long logIndex, LibraryState state) {
        state.seat(seat).ifPresent(known -> bumpVersion(known.branch(), logIndex));
    }

    // Raises all versions. Used for changes of opening hours and turnovers, which are rare and may affect every branch.
    private void bumpAllVersions(long logIndex) {
        versions.clear();
        defaultVersion = logIndex;
        highestVersion = logIndex;
    }

    private void bumpVersion(String branch, long logIndex) {
        versions.put(branch, logIndex);
        highestVersion = logIndex;
    }
}
