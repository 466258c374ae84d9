package dlsms.core.storage;

import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.Cluster;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.DailyDrawRecord;
import dlsms.core.model.DayTotals;
import dlsms.core.model.HistoryQuery;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Picture;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** An in-memory store of the seat state, with atomic writes. Not thread-safe. */
public final class MemoryLibraryRecords implements LibraryRecords, StoredHistory {

    private final List<Cluster> cluster = new ArrayList<>();
    private final SortedMap<UserId, User> users = new TreeMap<>();
    private final SortedMap<SeatId, Seat> seats = new TreeMap<>();
    private final SortedMap<ReservationId, Reservation> live = new TreeMap<>();
    private final TreeMap<ReservationId, Reservation> past = new TreeMap<>();
    private final SortedMap<WaitlistId, WaitlistEntry> waitlist = new TreeMap<>();
    private final List<PlaceRecord> places = new ArrayList<>();
    private final SortedMap<Integer, SortedMap<Integer, StateRecord>> byKind = new TreeMap<>();
    private final SortedMap<Long, RememberedRequest> requests = new TreeMap<>();
    private final SortedMap<String, Picture.Content> pictures = new TreeMap<>();
    private final SortedMap<Long, Instant> calendarChanges = new TreeMap<>();
    private final MessageQueue messages = new MessageQueue();
    private final DayTotals.Accumulator totals = new DayTotals.Accumulator();
    private final List<AvailabilityChange> availabilityChanges = new ArrayList<>();
    private AppliedState applied = AppliedState.NONE;

    /** Returns the position of the last applied entry. */
    public LogPosition applied() {
        return applied.position();
    }

    @Override
    public AppliedState load(LibraryState state) {
        cluster.forEach(state::restore);
        users.values().forEach(state::restore);
        seats.values().forEach(state::restore);
        live.values().forEach(state::restore);
        waitlist.values().forEach(state::restore);
        places.forEach(state::restore);
        byKind.values().forEach(ofKind -> ofKind.values().forEach(state::restore));
        messages.all().forEach(state.messages()::restore);
        messages.announcements().forEach(state.messages()::restore);
        messages.emailedEntries().all().forEach(state.messages().emailedEntries()::put);
        messages.progress().ifPresent(state.messages()::restore);
        state.messages().restore(messages.webhooks());
        state.restore(applied.lastIds());
        state.restore(applied.retention());
        state.restore(applied.level());
        state.restore(applied.upgradeHold());
        state.recordOutageEnd(applied.outageEnd());
        state.restoreLastReservationBelowLevelThree(applied.lastReservationBelowLevelThree());
        return applied;
    }

    @Override
    public void loadRequests(RequestConsumer each) {
        requests.forEach((index, request) -> each.accept(request.idHash(), index, request.stampMicros()));
    }

    @Override
    public Optional<RememberedRequest> readRequest(long index) {
        return Optional.ofNullable(requests.get(index));
    }

    @Override
    public void write(StateChange change) {
        change.events().forEach(entry -> entry.events().forEach(this::put));
        change.messages().forEach(messages::apply);
        change.totals().forEach(totals::add);
        availabilityChanges.addAll(change.availabilityChanges());
        change.evictedReservations().forEach(this::end);
        change.pictures().forEach((hash, content) -> pictures.compute(hash, (key, old) -> content.orElse(null)));
        change.calendarChanges().forEach((key, time) -> calendarChanges.compute(key, (same, old) -> time.orElse(null)));
        change.requests().forEach(each -> requests.put(each.position().index(), each));
        requests.headMap(change.requestsKeptFrom()).clear();
        applied = change.applied();
    }

    @Override
    public List<AvailabilityChange> availabilityChanges(int subject) {
        return availabilityChanges.stream()
                .filter(each -> each.subject() == subject)
                .toList();
    }

    @Override
    public Optional<Picture.Content> picture(String hash) {
        return Optional.ofNullable(pictures.get(hash));
    }

    @Override
    public Map<Long, Instant> calendarChanges() {
        return new TreeMap<>(calendarChanges);
    }

    private void put(LibraryEvent event) {
        event.recordChange().ifPresent(this::put);
        if (event instanceof LibraryEvent.ClusterInitialized(Cluster initialized)) {
            cluster.add(initialized);
        } else if (event instanceof LibraryEvent.HistoryDropped(List<Reservation> dropped, int next)) {
            dropped.forEach(this::drop);
        } else if (event instanceof NameRetentionEvent.NamesDropped dropped) {
            dropped.records().forEach(this::drop);
            dropped.waitlist().forEach(waitlist::remove);
        }
    }

    private void put(LibraryEvent.Changed changed) {
        switch (changed.record()) {
            case User gone when changed.after().isEmpty() -> users.remove(gone.id());
            case User user -> users.put(user.id(), user);
            case Seat seat -> seats.put(seat.id(), seat);
            case Reservation gone when changed.after().isEmpty() -> drop(gone);
            case Reservation reservation
            when reservation.status().occupiesSeat() -> live.put(reservation.id(), reservation);
            case Reservation over -> end(over);
            case WaitlistEntry entry when changed.after().isEmpty() -> waitlist.remove(entry.id());
            case WaitlistEntry entry -> waitlist.put(entry.id(), entry);
            case LoanRecord _, DailyDrawRecord _, CustomTexts _ ->
                byKind.computeIfAbsent(RecordKind.ALL.indexOf(RecordKind.of(changed.record())), kind -> new TreeMap<>())
                        .compute(
                                changed.record().number(),
                                (number, before) -> changed.after().orElse(null));
            case PlaceRecord gone when changed.after().isEmpty() -> places.removeIf(each -> sameKey(each, gone));
            case PlaceRecord set -> {
                places.removeIf(each -> sameKey(each, set));
                places.add(set);
            }
        }
    }

    private static boolean sameKey(PlaceRecord one, PlaceRecord other) {
        return one.getClass() == other.getClass() && one.number() == other.number();
    }

    private void drop(Reservation reservation) {
        live.remove(reservation.id());
        past.remove(reservation.id());
    }

    private void end(Reservation reservation) {
        live.remove(reservation.id());
        past.put(reservation.id(), reservation);
    }

    @Override
    public Optional<Reservation> past(ReservationId id) {
        return Optional.ofNullable(past.get(id));
    }

    @Override
    public List<Reservation> readPastWithPersonalInput(UserId user) {
        return past.values().stream()
                .filter(each -> each.user().equals(user) && each.hasPersonalInput())
                .toList();
    }

    @Override
    public List<Reservation> pastOf(UserId user, int max) {
        return new ArrayList<>(past.values())
                .reversed().stream()
                        .filter(reservation -> reservation.user().equals(user))
                        .limit(max)
                        .toList();
    }

    @Override
    public StoredHistory history() {
        return this;
    }

    @Override
    public List<Reservation> pastBetween(ReservationId first, ReservationId last) {
        return List.copyOf(past.subMap(first, true, last, true).values());
    }

    @Override
    public boolean search(HistoryQuery query, Consumer<Reservation> consumer) {
        past.values().stream().filter(query::matches).forEach(consumer);
        return true;
    }

    @Override
    public boolean summarize(HistoryQuery query, SummaryConsumer consumer) {
        return search(query, each -> {
            var found = ReservationSummary.of(each);
            if (consumer.inspect(
                    found.id(),
                    found.user(),
                    found.series(),
                    found.status(),
                    found.isContinued(),
                    found.startMicros(),
                    found.endMicros())) {
                consumer.accept(found);
            }
        });
    }

    @Override
    public List<Reservation> invitationsOf(UserId guest, int newestId, int max) {
        return past.values().stream()
                .filter(each -> each.party().findGuest(guest).isPresent())
                .sorted(Comparator.comparing(Reservation::id).reversed())
                .limit(max)
                .toList();
    }

    @Override
    public List<DayTotals> totals(String branch, LocalDate first, LocalDate last) {
        return totals.toList().stream()
                .filter(each -> each.area().branch().equals(branch))
                .filter(each -> !each.day().isBefore(first) && !each.day().isAfter(last))
                .sorted(Comparator.comparing(DayTotals::day))
                .toList();
    }

    /** Returns false, because this fake has no outbox. */
    @Override
    public boolean hasEventsBefore(Instant moment) {
        return false;
    }

    /** Does nothing, because this fake has no files. */
    @Override
    public long scrubbedErasureIndex() {
        return 0;
    }

    @Override
    public boolean purge(long logIndex) {
        return true;
    }
}
