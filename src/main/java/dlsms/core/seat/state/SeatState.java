package dlsms.core.seat.state;

import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.LoanRecord;
import dlsms.core.seat.NamesEvent;
import dlsms.core.seat.Offer;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Policy;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.UpgradeHold;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * The state in memory: users, seats, reservations that still matter to decisions, and the waitlist. One thread.
 *
 * <p>A reservation that is CANCELLED or NO_SHOW leaves at once. A COMPLETED one stays until {@link
 * Policy#reservationMax} after its end: until then a new one could still overlap it.
 */
public final class SeatState {

    private final Policy policy;
    private final UserTable users = new UserTable();
    private final IdTable<Seat> seats = new IdTable<>();
    private final PlaceNames places = new PlaceNames(this::setForPlaces);
    private final LiveReservations reservations;
    private final WaitlistIndex waitlist = new WaitlistIndex();
    private final RuleBook rules = new RuleBook(this::calendars);
    private final MessageQueue messages = new MessageQueue();
    private final LoanBook loans = new LoanBook();
    private Calendars calendars = Calendars.NONE;
    private Optional<Cluster> cluster = Optional.empty();
    private Retention retention = Retention.FOR_EVER;
    private LastIds lastIds = new LastIds(0, 0, 0, 0);
    private Level level = Level.ZERO;
    private UpgradeHold upgradeHold = UpgradeHold.NONE;

    /** Empty. @param policy how long reservations stay and when they fall due */
    public SeatState(Policy policy) {
        this.policy = policy;
        this.reservations = new LiveReservations(policy);
    }

    /** Makes {@code event} so. @throws IllegalStateException if it contradicts the state, as no decision does */
    public void apply(SeatEvent event) {
        switch (event) {
            case SeatEvent.ClusterInitialized(Cluster initialized) -> restore(initialized);
            case SeatEvent.Changed changed -> apply(changed);
            case SeatEvent.WaiterNotified notified -> apply(notified.change());
            case SeatEvent.RetentionSet(int before, int days) -> retention = retention.of(days);
            case SeatEvent.HistoryDropped dropped -> retention = retention.after(dropped, reservations);
            case NamesEvent names -> retention = retention.after(names, reservations, waitlist);
            case SeatEvent.LevelRaised(Level before, Level raised) -> level = raised;
            case SeatEvent.TimeSetBack back -> {} // the time is not the state's to know
            case SeatEvent.OperationExecuted executed -> {}
            case SeatEvent.MessagesChanged changed -> messages.apply(changed);
        }
    }

    private void apply(SeatEvent.Changed changed) {
        boolean isNew = changed.before().isEmpty();
        switch (changed.record()) {
            case Reservation imported
            when isNew && !imported.status().blocks() -> restore(new LastIds(0, 0, imported.number(), 0));
            case StateRecord added when isNew -> restore(added);
            case User gone when changed.after().isEmpty() -> users.remove(gone.id());
            case User user -> restore(user);
            case Seat seat -> restore(seat);
            case Reservation reservation -> reservations.update(reservation);
            case WaitlistEntry entry -> {
                waitlistEntry(entry.id()).ifPresent(this::offerChanged);
                waitlist.remove(entry.id());
                changed.after().ifPresent(this::restore);
            }
            case BookingRules gone when changed.after().isEmpty() -> rules.remove(gone.number());
            case OpeningHours gone when changed.after().isEmpty() -> calendars = calendars.without(gone.number());
            case PlaceDetails gone when changed.after().isEmpty() -> places.remove(gone);
            case PlaceRecord set -> restore(changed.record());
            case LoanRecord record -> loans.apply(changed);
        }
    }

    /** A record as the disk remembers it, after a restart: users and seats first. */
    public void restore(StateRecord remembered) {
        switch (remembered) {
            case User user -> restore(user);
            case Seat seat -> restore(seat);
            case Reservation live -> restore(live);
            case WaitlistEntry entry -> restore(entry);
            case BookingRules set -> rules.put(set);
            case OpeningHours set -> calendars = calendars.with(set);
            case PlaceDetails set -> places.put(set);
            case LoanRecord record -> loans.put(record);
        }
    }

    /**
     * Drops COMPLETED reservations that no decision from {@code now} on can depend on, those that ended first first, at
     * most {@link Policy#forgottenPerEntryMax}. To be called once for each command, with its stamp, before the command
     * is decided: so all nodes forget the same at the same entry.
     *
     * @return what was dropped: history now
     */
    public List<Reservation> forget(Instant now) {
        return reservations.forget(now, policy.forgottenPerEntryMax());
    }

    /** Absent until the cluster's first command. */
    public Optional<Cluster> cluster() {
        return cluster;
    }

    /** Absent: no user has this number. */
    public Optional<User> user(UserId id) {
        return users.get(id);
    }

    /**
     * Finds the user with a student ID: exactly as written, else {@linkplain TypedText as people type it}. The first
     * release gave several accounts IDs that look the same to people; then only the exact one counts.
     */
    public Optional<User> userByStudentId(String studentId) {
        return users.byStudentId(studentId);
    }

    /** Finds the user who is linked to a person at the university. */
    public Optional<User> userByIdentity(ExternalIdentity identity) {
        return users.byIdentity(identity);
    }

    /** Finds the user with a card or a mail address, as people type it. Absent if none has it, or several do. */
    public Optional<User> userWith(ProfileField field, String text) {
        return users.with(field, text);
    }

    /** Whether another account than {@code own} has that student id, or one that people take for the same. */
    public boolean isTaken(String studentId, UserId own) {
        return users.isTaken(studentId, own, level);
    }

    /** Whether no other user could give rights back. Programs don't count. */
    public boolean isLastAdministrator(User user) {
        return users.isLastAdministrator(user);
    }

    public UserTable accounts() {
        return users;
    }

    /** By id. */
    public Collection<User> users() {
        return users.all();
    }

    /** Absent: no seat has this number. */
    public Optional<Seat> seat(SeatId id) {
        return seats.get(id.value());
    }

    /** By id. */
    public Collection<Seat> seats() {
        return seats.all();
    }

    public MessageQueue messages() {
        return messages;
    }

    public LoanBook loans() {
        return loans;
    }

    /** Returns the steps that time will take for loans and allocations, the earliest first. Callers only read them. */
    public SortedSet<LoanChore> loanChores() {
        return loans.chores(retention.names());
    }

    /** What staff have set for booking. */
    public RuleBook rules() {
        return rules;
    }

    /** When each place is open. */
    public Calendars calendars() {
        return calendars;
    }

    /** How branches and areas are called. */
    public PlaceNames places() {
        return places;
    }

    /** Absent: it was never given, or is history and no longer live. */
    public Optional<Reservation> reservation(ReservationId id) {
        return reservations.get(id).map(LiveReservation::reservation);
    }

    /** The earliest blocking reservation of the seat that overlaps the slot. */
    public Optional<Reservation> overlapping(SeatId seat, Slot slot) {
        return reservations.overlapping(seat, slot).map(LiveReservation::reservation);
    }

    /** A seat with its live reservations, to be given away. Absent: no seat has this number. */
    public Optional<SeatSchedule> schedule(SeatId id) {
        return seat(id).map(seat -> new SeatSchedule(
                seat,
                reservations.bySeat().of(id),
                offersOf(id).stream()
                        .flatMap(entry -> entry.offer().stream())
                        .filter(Offer::held)
                        .map(Offer::slot)
                        .toList()));
    }

    /** The same of all seats. Costs as much as has changed since it was asked for last. */
    public Timetable timetable() {
        return reservations.bySeat().timetable(this::schedule);
    }

    /** Live ones, by id. */
    public List<Reservation> reservationsOf(UserId user) {
        return reservations(reservations.of(user));
    }

    /** The same in the form in which they are kept, which makes no objects. The caller may change the list. */
    public List<LiveReservation> liveOf(UserId user) {
        return reservations.of(user);
    }

    /** The reservations with guests or approval. Callers must only read them. */
    public Parties parties() {
        return reservations.parties();
    }

    /** Live ones whose no-show or completion has fallen due by {@code now}, earliest first, at most {@code max}. */
    public List<Reservation> due(Instant now, int max) {
        return reservations(reservations.due(now, max));
    }

    /** Absent: it was never given, or its user has left. */
    public Optional<WaitlistEntry> waitlistEntry(WaitlistId id) {
        return waitlist.get(id);
    }

    /** By id, notified ones too. */
    public List<WaitlistEntry> waitlistOf(UserId user) {
        return waitlist.of(user);
    }

    /** Of all users, notified ones too. */
    public int waitlistEntries() {
        return waitlist.size();
    }

    /** Those who wait in a branch or have an offer there, by id. @param after only entries with higher ids */
    public List<WaitlistEntry> waitlistIn(String branch, WaitlistId after, int max) {
        return waitlist.in(branch, after, max);
    }

    /** The waitlist. Callers must only read it. */
    public WaitlistIndex waitlist() {
        return waitlist;
    }

    /** How many have waited longer for the same, and one more. @param max more are not counted */
    public int placeInQueue(WaitlistEntry entry, int max) {
        return entry.notified().isPresent() ? 0 : waitlist.place(entry, max);
    }

    /** The waiters whose offer of the seat still holds, by id. */
    public List<WaitlistEntry> offersOf(SeatId seat) {
        return waitlist.offersOf(seat);
    }

    /** For whom the seat is held in a part of the slot. */
    public Stream<WaitlistEntry> heldOffers(SeatId seat, Slot slot) {
        return offersOf(seat).stream()
                .filter(entry -> entry.offer()
                        .filter(offer -> offer.held() && offer.slot().overlaps(slot))
                        .isPresent());
    }

    /** When time does something next. Forgetting waits for the next command, whichever that is. */
    public Optional<Instant> nextDue() {
        Optional<Instant> due = earlier(reservations.nextDue(), waitlist.nextOfferOver());
        return loanChores().isEmpty()
                ? due
                : earlier(due, Optional.of(loanChores().first().due()));
    }

    private static Optional<Instant> earlier(Optional<Instant> one, Optional<Instant> other) {
        return other.isEmpty() || one.isPresent() && one.get().isBefore(other.get()) ? one : other;
    }

    /** How many are in memory. */
    public int liveReservations() {
        return reservations.size();
    }

    /** How long what is over is kept, and how far it was dropped. */
    public Retention retention() {
        return retention;
    }

    /** As the disk remembers it, after a restart. */
    public void restore(Retention remembered) {
        retention = remembered;
    }

    /** What all nodes know: a rule that is newer than this must not decide yet. */
    public Level level() {
        return level;
    }

    /** As the disk remembers it, after a restart. */
    public void restore(Level remembered) {
        level = remembered;
    }

    /** The newest that this node knows of. */
    public UpgradeHold upgradeHold() {
        return upgradeHold;
    }

    /** An operator has said so, or another node knows it; of several the newest counts. */
    public void restore(UpgradeHold known) {
        upgradeHold = upgradeHold.newer(known);
    }

    /** The last numbers given; the next one is one more. They never go back, so no number is given twice. */
    public LastIds lastIds() {
        return lastIds;
    }

    /** As the disk remembers them, after a restart. */
    public void restore(LastIds remembered) {
        lastIds = lastIds.atLeast(remembered);
    }

    /** A user as the disk remembers it, after a restart. */
    public void restore(User user) {
        users.put(user);
        lastIds = lastIds.atLeast(new LastIds(user.id().value(), 0, 0, 0));
    }

    private Stream<PlaceRecord> setForPlaces() {
        return Stream.concat(rules.all().stream(), calendars.all().stream());
    }

    /** A seat as the disk remembers it, after a restart. */
    public void restore(Seat seat) {
        places.put(seat(seat.id()), seat);
        seats.put(seat.id().value(), seat);
        reservations.bySeat().changed(seat.id());
        lastIds = lastIds.atLeast(new LastIds(0, seat.id().value(), 0, 0));
    }

    /**
     * A reservation as the disk remembers it, after a restart. Users and seats first: then all reservations share
     * their ids' objects.
     *
     * @throws IllegalStateException if it does not block its seat (CANCELLED, NO_SHOW), or overlaps another
     */
    public void restore(Reservation live) {
        UserId user = user(live.user()).map(User::id).orElse(live.user());
        SeatId seat = seat(live.seat()).map(Seat::id).orElse(live.seat());
        reservations.add(new LiveReservation(live, user, seat));
        lastIds = lastIds.atLeast(new LastIds(0, 0, live.id().value(), 0));
    }

    /** A waitlist entry as the disk remembers it, after a restart. */
    public void restore(WaitlistEntry entry) {
        waitlist.put(entry);
        offerChanged(entry);
        lastIds = lastIds.atLeast(new LastIds(0, 0, 0, entry.id().value()));
    }

    private void offerChanged(WaitlistEntry entry) {
        entry.offer().map(Offer::seat).ifPresent(reservations.bySeat()::changed);
    }

    /** As the disk remembers it, after a restart. */
    public void restore(Cluster founded) {
        cluster = Optional.of(founded);
    }

    /** Over all that is live; equal states have equal hashes. Walks everything: for operators and tests. */
    public long hash() {
        return StateHash.of(this, reservations.all(), waitlist.all());
    }

    private static List<Reservation> reservations(Collection<LiveReservation> found) {
        return found.stream().map(LiveReservation::reservation).toList();
    }
}
