package dlsms.core.storage;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.EventCodec;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.Application;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.DrawResult;
import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.LoanRecord;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.state.LastIds;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.wire.command.EventsRecord;
import dlsms.wire.command.RequestRecord;
import java.util.Arrays;
import java.util.List;

/**
 * Verifies each record of the state: it must be readable, have the right key, and refer to existing records. Not
 * thread-safe.
 */
final class StateVerification {

    private final RocksFolder folder;
    private final Findings findings;
    private final SeatState state = new SeatState(Policy.DEFAULT);
    private LastIds lastIds = AppliedState.NONE.lastIds();
    private boolean removesUsers;
    private long applied;
    private long eventsEntries;
    private long eventsBytes;

    StateVerification(RocksFolder folder, Findings findings) {
        this.folder = folder;
        this.findings = findings;
    }

    void look() {
        try {
            AppliedState read = AppliedRecords.read(folder);
            lastIds = read.lastIds();
            removesUsers = read.level().has(Behaviour.ACCOUNT_REMOVAL);
            applied = read.position().index();
        } catch (CorruptDataException e) {
            return; // MetaVerification reports this problem; the remaining checks are impossible
        }
        RecordKind.ALL.forEach(kind ->
                walk(kind.family(), kind.prefix(), (key, record) -> check(key, kind.read(key, record))));
        state.pictures().hashes().forEach(this::hasContent);
        each(ColumnFamily.REQUESTS, RequestRecord.parser(), this::request);
        walk(ColumnFamily.EVENTS, this::events);
        outbox();
        past();
    }

    private void hasContent(String hash) {
        byte[] key = MetaKey.picture(hash);
        findings.checking(
                ColumnFamily.META,
                key,
                () -> require(folder.get(ColumnFamily.META, key).isPresent(), "the content of a picture is missing"));
    }

    private interface Check<M> {
        void of(byte[] key, M record);
    }

    private <M extends MessageLite> void each(ColumnFamily family, Parser<M> parser, Check<M> check) {
        walk(family, (key, record) -> check.of(key, Frame.unwrap(family, key, record, parser)));
    }

    private void walk(ColumnFamily family, Check<byte[]> check) {
        walk(family, new byte[0], check);
    }

    private void walk(ColumnFamily family, byte[] prefix, Check<byte[]> check) {
        try (Cursor cursor = folder.cursor(family).at(prefix)) {
            for (; cursor.validWithin(prefix); cursor.next()) {
                byte[] key = cursor.key();
                byte[] record = cursor.value();
                findings.count("records." + family.label());
                findings.checking(family, key, () -> check.of(key, record));
            }
        } catch (CorruptDataException e) {
            findings.problem(family.label(), "", e.getMessage());
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new CorruptDataException(otherwise);
        }
    }

    private void check(byte[] key, StateRecord record) {
        int number = record.number();
        require(
                Arrays.equals(key, RecordKind.of(record).key(number)),
                "number " + number + " stands under another key");
        int last = lastIds.of(record);
        require(number >= 1 && number <= last, "number " + number + " is beyond " + last + ", the last one given");
        switch (record) {
            case User user -> {}
            case Seat seat -> {}
            case Reservation reservation -> refersToUserAndSeat(reservation);
            case WaitlistEntry entry -> waiting(entry);
            case DrawEntry entry -> require(isUser(entry.user()), "user " + entry.user() + " is missing");
            case PlaceRecord _, DrawResult _, OwnTexts _ -> {}
            case LoanRecord lending -> refersToItsPlaces(lending);
        }
        state.restore(record); // fails if the reservation overlaps another one
        if (record instanceof Reservation reservation) {
            require(
                    folder.get(ColumnFamily.PAST, PastRecords.byNumber(reservation.id()))
                            .isEmpty(),
                    "reservation " + number + " is live and over");
        }
    }

    private void refersToUserAndSeat(Reservation reservation) {
        // A past reservation may outlive its account.
        int user = reservation.user().value();
        boolean mayBeGone = removesUsers && !reservation.status().isOpen() && user <= lastIds.user();
        require(mayBeGone || isUser(reservation.user()), "user " + reservation.user() + " is missing");
        require(isSeat(reservation.seat()), "seat " + reservation.seat() + " is missing");
    }

    private void refersToItsPlaces(LoanRecord record) {
        List<Integer> places = switch (record) {
            case LoanPlace place -> {
                place.seat().ifPresent(seat -> require(isSeat(seat), "seat " + seat + " is missing"));
                yield List.of();
            }
            case Allocation allocation ->
                allocation.archived() ? List.of() : allocation.terms().places();
            case Loan loan -> List.of(loan.place());
            case Application application -> List.of(); // SeatState checks that the allocation exists
        };
        places.forEach(place -> require(state.loans().place(place).isPresent(), "place " + place + " is missing"));
    }

    private boolean isUser(UserId user) {
        return state.user(user).isPresent();
    }

    private boolean isSeat(SeatId seat) {
        return state.seat(seat).isPresent();
    }

    private void waiting(WaitlistEntry entry) {
        require(isUser(entry.user()), "user " + entry.user() + " is missing");
        entry.seat().ifPresent(seat -> require(isSeat(seat), "seat " + seat + " is missing"));
    }

    private void request(byte[] key, RequestRecord record) {
        require(
                BigEndianKeys.index(ColumnFamily.REQUESTS, key) == record.getIndex(),
                "stands under another entry's index");
        require(record.getIndex() <= applied, "speaks of entry " + record.getIndex() + ", applied is " + applied);
    }

    private void events(byte[] key, byte[] encoded) {
        eventsEntries += 1;
        eventsBytes += encoded.length;
        EventsRecord record = Frame.unwrap(ColumnFamily.EVENTS, key, encoded, EventsRecord.parser());
        require(
                BigEndianKeys.index(ColumnFamily.EVENTS, key) == record.getIndex(),
                "stands under another entry's index");
        require(record.getIndex() <= applied, "speaks of entry " + record.getIndex() + ", applied is " + applied);
        EventCodec.decode(record);
    }

    /** Compares the outbox with its stored extent. */
    private void outbox() {
        findings.checking(ColumnFamily.META, MetaKey.OUTBOX, () -> {
            OutboxExtent recorded = OutboxExtent.read(folder);
            var found = new OutboxExtent(recorded.completeAfter(), eventsEntries, eventsBytes);
            require(recorded.equals(found), "the outbox is said to be " + recorded + ", found " + found);
            require(
                    recorded.completeAfter() <= applied,
                    "the outbox is complete only after " + recorded.completeAfter());
            try (Cursor cursor = folder.cursor(ColumnFamily.EVENTS).first()) {
                require(
                        !cursor.valid()
                                || BigEndianKeys.index(ColumnFamily.EVENTS, cursor.key()) > recorded.completeAfter(),
                        "the outbox has events from before " + recorded.completeAfter());
            }
        });
    }

    /** Checks that each past reservation can be found both by its id and by its user. */
    private void past() {
        walk(ColumnFamily.PAST, (key, record) -> {
            require(key.length > 0, "a key without a kind");
            switch (key[0]) {
                case PastRecords.BY_USER -> pastByUser(key, record);
                case PastRecords.BY_NUMBER -> pastByNumber(key, record);
                case PastRecords.ANSWERED -> Frame.open(ColumnFamily.PAST, key, record);
                case TotalsRecords.KIND -> TotalsRecords.decode(key, record);
                default -> throw new CorruptDataException("a key of the unknown kind " + key[0]);
            }
        });
    }

    private void pastByUser(byte[] key, byte[] record) {
        Reservation reservation = PastRecords.decode(key, record);
        require(
                Arrays.equals(key, PastRecords.byUser(reservation.user(), reservation.id())),
                "reservation " + reservation.id() + " stands under another key");
        require(reservation.id().value() <= lastIds.reservation(), "its number was never given");
        refersToUserAndSeat(reservation);
        byte[] byNumber = PastRecords.byNumber(reservation.id());
        require(
                folder.get(ColumnFamily.PAST, byNumber)
                        .filter(found -> PastRecords.userOf(byNumber, found).equals(reservation.user()))
                        .isPresent(),
                "reservation " + reservation.id() + " is not found by its number");
        byte[] mark = PastRecords.ofUser(PastRecords.ANSWERED, reservation.user(), reservation.id());
        require(
                !reservation.hasRoomAnswer()
                        || folder.get(ColumnFamily.PAST, mark).isPresent(),
                "an erasure would miss the answer of reservation " + reservation.id());
    }

    private void pastByNumber(byte[] key, byte[] record) {
        byte[] byUser = PastRecords.byUser(PastRecords.userOf(key, record), PastRecords.numberOf(key));
        require(folder.get(ColumnFamily.PAST, byUser).isPresent(), "the reservation of this number is missing");
    }
}
