package dlsms.core.storage;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.EventCodec;
import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawResult;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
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
    private final VerificationFindings findings;
    private final LibraryState state = new LibraryState(Policy.DEFAULT);
    private LastIds lastIds = AppliedState.NONE.lastIds();
    private long appliedIndex;
    private long outboxEntryCount;
    private long outboxBytes;

    StateVerification(RocksFolder folder, VerificationFindings findings) {
        this.folder = folder;
        this.findings = findings;
    }

    void verify() {
        try {
            AppliedState appliedState = AppliedRecords.read(folder);
            lastIds = appliedState.lastIds();
            appliedIndex = appliedState.position().index();
        } catch (CorruptDataException e) {
            return; // MetaVerification reports this problem; the remaining checks are impossible
        }
        RecordKind.ALL.forEach(kind ->
                scan(kind.family(), kind.prefix(), (key, record) -> check(key, kind.read(key, record))));
        state.pictures().hashes().forEach(this::verifyPictureContent);
        forEachMessage(ColumnFamily.REQUESTS, RequestRecord.parser(), this::verifyRequest);
        scan(ColumnFamily.EVENTS, this::verifyEvents);
        verifyOutbox();
        verifyPast();
    }

    private void verifyPictureContent(String hash) {
        byte[] key = MetaKey.picture(hash);
        findings.runCheck(
                ColumnFamily.META,
                key,
                () -> require(folder.get(ColumnFamily.META, key).isPresent(), "the content of a picture is missing"));
    }

    private interface Check<M> {
        void verify(byte[] key, M record);
    }

    private <M extends MessageLite> void forEachMessage(ColumnFamily family, Parser<M> parser, Check<M> check) {
        scan(family, (key, record) -> check.verify(key, Frame.unwrap(family, key, record, parser)));
    }

    private void scan(ColumnFamily family, Check<byte[]> check) {
        scan(family, new byte[0], check);
    }

    private void scan(ColumnFamily family, byte[] prefix, Check<byte[]> check) {
        try (Cursor cursor = folder.cursor(family).seek(prefix)) {
            for (; cursor.isAtKeyWithPrefix(prefix); cursor.next()) {
                byte[] key = cursor.key();
                byte[] record = cursor.value();
                findings.increment("records." + family.label());
                findings.runCheck(family, key, () -> check.verify(key, record));
            }
        } catch (CorruptDataException e) {
            findings.addProblem(family.label(), "", e.getMessage());
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new CorruptDataException(message);
        }
    }

    private void check(byte[] key, StateRecord record) {
        int number = record.number();
        require(
                Arrays.equals(key, RecordKind.of(record).key(number)),
                "number " + number + " stands under another key");
        int lastId = lastIds.of(record);
        require(number >= 1 && number <= lastId, "number " + number + " is beyond " + lastId + ", the last one given");
        switch (record) {
            case User user -> {}
            case Seat seat -> {}
            case Reservation reservation -> verifyUserAndSeat(reservation);
            case WaitlistEntry entry -> verifyWaitlistEntry(entry);
            case DrawEntry entry -> require(userExists(entry.user()), "user " + entry.user() + " is missing");
            case PlaceRecord _, DrawResult _, CustomTexts _ -> {}
            case LoanRecord loanRecord -> verifyLoanPlaces(loanRecord);
        }
        state.restore(record); // fails if the reservation overlaps another one
        if (record instanceof Reservation reservation) {
            require(
                    folder.get(ColumnFamily.PAST, PastRecords.idKey(reservation.id()))
                            .isEmpty(),
                    "reservation " + number + " is live and over");
        }
    }

    private void verifyUserAndSeat(Reservation reservation) {
        // A past reservation may outlive its account.
        int user = reservation.user().value();
        boolean mayLackUser = !reservation.status().isOpen() && user <= lastIds.user();
        require(mayLackUser || userExists(reservation.user()), "user " + reservation.user() + " is missing");
        require(seatExists(reservation.seat()), "seat " + reservation.seat() + " is missing");
    }

    private void verifyLoanPlaces(LoanRecord record) {
        List<Integer> places = switch (record) {
            case LoanPlace place -> {
                place.seat().ifPresent(seat -> require(seatExists(seat), "seat " + seat + " is missing"));
                yield List.of();
            }
            case Allocation allocation ->
                allocation.archived() ? List.of() : allocation.terms().places();
            case Loan loan -> List.of(loan.place());
            case Application application -> List.of(); // LibraryState checks that the allocation exists
        };
        places.forEach(place -> require(state.loans().place(place).isPresent(), "place " + place + " is missing"));
    }

    private boolean userExists(UserId user) {
        return state.user(user).isPresent();
    }

    private boolean seatExists(SeatId seat) {
        return state.seat(seat).isPresent();
    }

    private void verifyWaitlistEntry(WaitlistEntry entry) {
        require(userExists(entry.user()), "user " + entry.user() + " is missing");
        entry.seat().ifPresent(seat -> require(seatExists(seat), "seat " + seat + " is missing"));
    }

    private void verifyRequest(byte[] key, RequestRecord record) {
        require(
                BigEndianKeys.decodeIndex(ColumnFamily.REQUESTS, key) == record.getIndex(),
                "stands under another entry's index");
        require(
                record.getIndex() <= appliedIndex,
                "speaks of entry " + record.getIndex() + ", applied is " + appliedIndex);
    }

    private void verifyEvents(byte[] key, byte[] encoded) {
        outboxEntryCount += 1;
        outboxBytes += encoded.length;
        EventsRecord record = Frame.unwrap(ColumnFamily.EVENTS, key, encoded, EventsRecord.parser());
        require(
                BigEndianKeys.decodeIndex(ColumnFamily.EVENTS, key) == record.getIndex(),
                "stands under another entry's index");
        require(
                record.getIndex() <= appliedIndex,
                "speaks of entry " + record.getIndex() + ", applied is " + appliedIndex);
        EventCodec.decode(record);
    }

    /** Compares the outbox with its stored extent. */
    private void verifyOutbox() {
        findings.runCheck(ColumnFamily.META, MetaKey.OUTBOX, () -> {
            OutboxExtent storedExtent = OutboxExtent.read(folder);
            var actual = new OutboxExtent(storedExtent.completeAfter(), outboxEntryCount, outboxBytes);
            require(storedExtent.equals(actual), "the outbox is said to be " + storedExtent + ", found " + actual);
            require(
                    storedExtent.completeAfter() <= appliedIndex,
                    "the outbox is complete only after " + storedExtent.completeAfter());
            try (Cursor cursor = folder.cursor(ColumnFamily.EVENTS).seekToFirst()) {
                require(
                        !cursor.isValid()
                                || BigEndianKeys.decodeIndex(ColumnFamily.EVENTS, cursor.key())
                                        > storedExtent.completeAfter(),
                        "the outbox has events from before " + storedExtent.completeAfter());
            }
        });
    }

    /** Checks that each past reservation can be found both by its id and by its user. */
    private void verifyPast() {
        scan(ColumnFamily.PAST, (key, record) -> {
            require(key.length > 0, "a key without a kind");
            switch (key[0]) {
                case PastRecords.USER_KEY_PREFIX -> verifyPastByUser(key, record);
                case PastRecords.ID_INDEX_PREFIX -> verifyPastById(key, record);
                case PastRecords.PERSONAL_INPUT_INDEX_PREFIX ->
                    Frame.verifyAndGetPayload(ColumnFamily.PAST, key, record);
                case AvailabilityRecords.KEY_PREFIX -> AvailabilityRecords.decode(key, record);
                case TotalsRecords.KEY_PREFIX -> TotalsRecords.decode(key, record);
                default -> throw new CorruptDataException("a key of the unknown kind " + key[0]);
            }
        });
    }

    private void verifyPastByUser(byte[] key, byte[] record) {
        Reservation reservation = PastRecords.decode(key, record);
        require(
                Arrays.equals(key, PastRecords.userKey(reservation.user(), reservation.id())),
                "reservation " + reservation.id() + " stands under another key");
        require(reservation.id().value() <= lastIds.reservation(), "its number was never given");
        verifyUserAndSeat(reservation);
        byte[] idKey = PastRecords.idKey(reservation.id());
        require(
                folder.get(ColumnFamily.PAST, idKey)
                        .filter(actual -> PastRecords.userOf(idKey, actual).equals(reservation.user()))
                        .isPresent(),
                "reservation " + reservation.id() + " is not found by its number");
        byte[] markerKey =
                PastRecords.key(PastRecords.PERSONAL_INPUT_INDEX_PREFIX, reservation.user(), reservation.id());
        require(
                !reservation.hasPersonalInput()
                        || folder.get(ColumnFamily.PAST, markerKey).isPresent(),
                "an erasure would miss the personal input of reservation " + reservation.id());
    }

    private void verifyPastById(byte[] key, byte[] record) {
        byte[] userKey = PastRecords.userKey(PastRecords.userOf(key, record), PastRecords.idOf(key));
        require(folder.get(ColumnFamily.PAST, userKey).isPresent(), "the reservation of this number is missing");
    }
}
