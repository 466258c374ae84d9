package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The people who share a reservation, and the confirmations and approval that the reservation still needs.
 *
 * @param people the number of people, including the host
 * @param confirmBy the deadline for guests to confirm; empty once enough have confirmed
 * @param approveBy the deadline for staff to approve; empty if approval was given or is not needed
 * @param confirmedLate whether the last required confirmation came so late that the host had less than the usual time
 *     to check in
 * @param present the party members who have checked in and are not known to have left. Recorded only while the room is
 *     in use and has confirmed guests
 * @param guestLeftLast whether the current break began when a guest, rather than the host, left
 * @param guestRemoval set once a confirmed guest has been removed from the party while the room was in use
 */
public record Party(
        int people,
        List<Guest> guests,
        int confirmationsNeeded,
        Optional<Instant> confirmBy,
        Optional<Instant> approveBy,
        boolean approved,
        boolean confirmedLate,
        List<UserId> present,
        boolean guestLeftLast,
        Optional<GuestRemoval> guestRemoval) {

    /** One person without guests or approval. Nearly all reservations share this instance. */
    public static final Party NONE = new Party(1, List.of(), 0, Optional.empty(), Optional.empty(), false);

    public Party {
        guests = List.copyOf(guests);
        present = List.copyOf(present);
    }

    /** Creates a party in which nobody has checked in yet. */
    public Party(
            int people,
            List<Guest> guests,
            int confirmationsNeeded,
            Optional<Instant> confirmBy,
            Optional<Instant> approveBy,
            boolean approved) {
        this(
                people,
                guests,
                confirmationsNeeded,
                confirmBy,
                approveBy,
                approved,
                false,
                List.of(),
                false,
                Optional.empty());
    }

    /** Returns the earlier of the confirmation and approval deadlines, or empty if nothing is pending. */
    public Optional<Instant> deadline() {
        return confirmBy.isEmpty() || approveBy.isPresent() && approveBy.get().isBefore(confirmBy.get())
                ? approveBy
                : confirmBy;
    }

    /**
     * Returns the user's entry in the guest list. If the user has several entries, returns the one that holds their
     * answer, or the first if they have not answered.
     */
    public Optional<Guest> findGuest(UserId user) {
        return guests.stream()
                .filter(each -> each.user().equals(user))
                .reduce((first, later) -> later.accepted().isPresent() ? later : first);
    }

    /** Returns the guest list entry that equals {@code named}, ignoring whether the guest has accepted or declined. */
    public Optional<Guest> findEntry(Guest named) {
        return guests.stream()
                .filter(each -> each.withoutAnswer().equals(named.withoutAnswer()))
                .findFirst();
    }

    /** Returns one entry for each invited user; see {@link #findGuest}. */
    public List<Guest> distinctGuests() {
        return guests.size() < 2
                ? guests
                : guests.stream()
                        .map(Guest::user)
                        .distinct()
                        .map(user -> findGuest(user).orElseThrow())
                        .toList();
    }

    /**
     * Returns a copy of the guest list in which the user has accepted or declined the invitation. If the user has
     * several entries, only one is updated, so that the answer counts once.
     */
    public List<Guest> guestsWithAnswer(UserId user, boolean accepts) {
        Guest userEntry = findGuest(user).orElseThrow();
        return guests.stream()
                .map(each -> each.equals(userEntry) ? each.withAnswer(accepts) : each)
                .toList();
    }

    public boolean isConfirmedBy(UserId user) {
        return !guests.isEmpty() && findGuest(user).filter(Guest::hasConfirmed).isPresent();
    }

    public boolean awaitsAnswerOf(UserId user) {
        return findGuest(user).filter(guest -> guest.accepted().isEmpty()).isPresent();
    }

    public List<UserId> confirmedGuests() {
        return guests.isEmpty()
                ? List.of()
                : guests.stream().filter(Guest::hasConfirmed).map(Guest::user).toList();
    }

    public PartyRequest toRequest() {
        return new PartyRequest(people, guests);
    }

    /**
     * Returns a copy with different people.
     *
     * @param deadline the confirmation deadline to use if too few guests have confirmed and no deadline is set yet
     */
    public Party with(int peopleCount, List<Guest> others, Instant deadline) {
        boolean hasEnoughConfirmations =
                others.stream().filter(Guest::hasConfirmed).count() >= confirmationsNeeded;
        Optional<Instant> confirmDeadline =
                hasEnoughConfirmations ? Optional.empty() : confirmBy.or(() -> Optional.of(deadline));
        return new Party(
                peopleCount,
                others,
                confirmationsNeeded,
                confirmDeadline,
                approveBy,
                approved,
                confirmedLate,
                present,
                guestLeftLast,
                guestRemoval);
    }

    /** Returns a copy without the guest. The pending deadlines are unchanged. */
    public Party without(UserId guest) {
        List<Guest> others =
                guests.stream().filter(each -> !each.user().equals(guest)).toList();
        return new Party(
                        people,
                        others,
                        confirmationsNeeded,
                        confirmBy,
                        approveBy,
                        approved,
                        confirmedLate,
                        present,
                        guestLeftLast,
                        guestRemoval)
                .withPresence(guest, false);
    }

    /** Returns a copy with the member marked as present or absent. */
    public Party withPresence(UserId member, boolean isPresent) {
        Stream<UserId> others = present.stream().filter(each -> !each.equals(member));
        return withPresentMembers((isPresent ? Stream.concat(others, Stream.of(member)) : others)
                .sorted()
                .toList());
    }

    public Party withPresentMembers(List<UserId> members) {
        return new Party(
                people,
                guests,
                confirmationsNeeded,
                confirmBy,
                approveBy,
                approved,
                confirmedLate,
                members,
                guestLeftLast,
                guestRemoval);
    }

    public Party withGuestLeftLast(boolean isSet) {
        return new Party(
                people,
                guests,
                confirmationsNeeded,
                confirmBy,
                approveBy,
                approved,
                confirmedLate,
                present,
                isSet,
                guestRemoval);
    }

    public Party with(GuestRemoval removal) {
        return new Party(
                people,
                guests,
                confirmationsNeeded,
                confirmBy,
                approveBy,
                approved,
                confirmedLate,
                present,
                guestLeftLast,
                Optional.of(removal));
    }

    /** Returns a copy in which the pending deadlines are not before these times. */
    public Party withDeadlinesNotBefore(Instant confirmation, Instant approval) {
        return new Party(
                people,
                guests,
                confirmationsNeeded,
                confirmBy.map(deadline -> deadline.isBefore(confirmation) ? confirmation : deadline),
                approveBy.map(deadline -> deadline.isBefore(approval) ? approval : deadline),
                approved,
                confirmedLate,
                present,
                guestLeftLast,
                guestRemoval);
    }

    public Party withConfirmedLate(boolean isLate) {
        return new Party(
                people,
                guests,
                confirmationsNeeded,
                confirmBy,
                approveBy,
                approved,
                isLate,
                present,
                guestLeftLast,
                guestRemoval);
    }

    public Party withApproval() {
        return new Party(
                people,
                guests,
                confirmationsNeeded,
                confirmBy,
                Optional.empty(),
                true,
                confirmedLate,
                present,
                guestLeftLast,
                guestRemoval);
    }

    void hashInto(StableHash hash) {
        hash.add("party").add(people).add(confirmationsNeeded).add(approved);
        hash.add(confirmBy.map(Micros::of).orElse(0L))
                .add(approveBy.map(Micros::of).orElse(0L));
        present.forEach(member -> hash.add("present").add(member.value()));
        if (confirmedLate) {
            hash.add("confirmed late");
        }
        if (guestLeftLast) {
            hash.add("guest left last");
        }
        guestRemoval.ifPresent(removal -> removal.hashInto(hash));
        for (Guest each : guests) {
            hash.add(each.user().value()).add(each.byEmail()).add(hashedAnswer(each));
            if (each.revision() > 0) {
                hash.add("revision").add(each.revision());
            }
        }
    }

    /**
     * Returns the string that is hashed for a guest's answer. Released versions hash these strings, so they must not
     * change.
     */
    private static String hashedAnswer(Guest guest) {
        return guest.accepted()
                .map(yes -> yes ? "Optional[true]" : "Optional[false]")
                .orElse("Optional.empty");
    }
}
