package dlsms.core.storage;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.RecordCodec;
import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.BookingRules;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawResult;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.wire.command.ReservationRecord;
import dlsms.wire.command.SeatRecord;
import dlsms.wire.command.StoredAllocation;
import dlsms.wire.command.StoredApplication;
import dlsms.wire.command.StoredDrawEntry;
import dlsms.wire.command.StoredDrawResult;
import dlsms.wire.command.StoredLoan;
import dlsms.wire.command.StoredLoanPlace;
import dlsms.wire.command.StoredTexts;
import dlsms.wire.command.UserRecord;
import dlsms.wire.command.WaitlistRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Describes how each kind of record is stored: as protobuf, keyed by its id. The store, snapshots, backups and
 * verification all use this description.
 */
public final class RecordKind<R extends StateRecord, M extends Message> {

    public static final RecordKind<User, UserRecord> USER =
            new RecordKind<>(User.class, ColumnFamily.USERS, UserRecord.parser());

    static final RecordKind<Seat, SeatRecord> SEAT =
            new RecordKind<>(Seat.class, ColumnFamily.SEATS, SeatRecord.parser());

    /** Reservations that can still influence a decision. Past reservations are in {@link PastRecords}. */
    static final RecordKind<Reservation, ReservationRecord> RESERVATION =
            new RecordKind<>(Reservation.class, ColumnFamily.LIVE, ReservationRecord.parser());

    static final RecordKind<WaitlistEntry, WaitlistRecord> WAITLIST_ENTRY =
            new RecordKind<>(WaitlistEntry.class, ColumnFamily.WAITLIST, WaitlistRecord.parser());

    static final RecordKind<BookingRules, dlsms.wire.command.BookingRules> BOOKING_RULES =
            inMeta(BookingRules.class, MetaKey.BOOKING_RULES, dlsms.wire.command.BookingRules.parser());

    static final RecordKind<OpeningHours, dlsms.wire.command.OpeningHours> OPENING_HOURS =
            inMeta(OpeningHours.class, MetaKey.OPENING_HOURS, dlsms.wire.command.OpeningHours.parser());

    static final RecordKind<PlaceDetails, dlsms.wire.command.PlaceDetails> PLACE_DETAILS =
            inMeta(PlaceDetails.class, MetaKey.PLACE_DETAILS, dlsms.wire.command.PlaceDetails.parser());

    static final RecordKind<LoanPlace, StoredLoanPlace> LOAN_PLACE =
            inMeta(LoanPlace.class, MetaKey.LOAN_PLACES, StoredLoanPlace.parser());

    static final RecordKind<Loan, StoredLoan> LOAN = inMeta(Loan.class, MetaKey.LOANS, StoredLoan.parser());

    static final RecordKind<Allocation, StoredAllocation> ALLOCATION =
            inMeta(Allocation.class, MetaKey.ALLOCATIONS, StoredAllocation.parser());

    static final RecordKind<Application, StoredApplication> APPLICATION =
            inMeta(Application.class, MetaKey.APPLICATIONS, StoredApplication.parser());

    static final RecordKind<DrawEntry, StoredDrawEntry> DRAW_ENTRY =
            inMeta(DrawEntry.class, MetaKey.DRAW_ENTRIES, StoredDrawEntry.parser());

    static final RecordKind<DrawResult, StoredDrawResult> DRAW_RESULT =
            inMeta(DrawResult.class, MetaKey.DRAW_RESULTS, StoredDrawResult.parser());

    static final RecordKind<CustomTexts, StoredTexts> CUSTOM_TEXTS =
            inMeta(CustomTexts.class, MetaKey.CUSTOM_TEXTS, StoredTexts.parser());

    /** All kinds, ordered so that records refer only to records of earlier kinds. */
    static final List<RecordKind<?, ?>> ALL = List.of(
            USER,
            SEAT,
            RESERVATION,
            WAITLIST_ENTRY,
            BOOKING_RULES,
            OPENING_HOURS,
            PLACE_DETAILS,
            LOAN_PLACE,
            ALLOCATION,
            LOAN,
            APPLICATION,
            DRAW_ENTRY,
            DRAW_RESULT,
            CUSTOM_TEXTS);

    private final Class<R> type;
    private final ColumnFamily family;
    private final byte[] prefix;
    private final Parser<M> parser;

    private RecordKind(Class<R> type, ColumnFamily family, Parser<M> parser) {
        this(type, family, new byte[0], parser);
    }

    private RecordKind(Class<R> type, ColumnFamily family, byte[] prefix, Parser<M> parser) {
        this.type = type;
        this.family = family;
        this.prefix = prefix;
        this.parser = parser;
    }

    /** @param prefix distinguishes these records from others in the same column family */
    private static <R extends StateRecord, M extends Message> RecordKind<R, M> inMeta(
            Class<R> type, byte[] prefix, Parser<M> parser) {
        return new RecordKind<>(type, ColumnFamily.META, prefix, parser);
    }

    /** Finds the kind of a record in {@link ColumnFamily#META}; empty if the record doesn't belong to the state. */
    static Optional<RecordKind<?, ?>> findByMetaKey(byte[] key) {
        return ALL.stream()
                .filter(kind -> kind.family == ColumnFamily.META && MetaKey.startsWith(kind.prefix, key))
                .findFirst();
    }

    static RecordKind<?, ?> of(StateRecord record) {
        return switch (record) {
            case User user -> USER;
            case Seat seat -> SEAT;
            case Reservation reservation -> RESERVATION;
            case WaitlistEntry entry -> WAITLIST_ENTRY;
            case BookingRules rules -> BOOKING_RULES;
            case OpeningHours hours -> OPENING_HOURS;
            case PlaceDetails details -> PLACE_DETAILS;
            case LoanPlace place -> LOAN_PLACE;
            case Loan loan -> LOAN;
            case Allocation allocation -> ALLOCATION;
            case Application application -> APPLICATION;
            case DrawEntry entry -> DRAW_ENTRY;
            case DrawResult result -> DRAW_RESULT;
            case CustomTexts texts -> CUSTOM_TEXTS;
        };
    }

    ColumnFamily family() {
        return family;
    }

    /** Returns the key prefix that identifies this kind within its column family. */
    byte[] prefix() {
        return prefix;
    }

    public byte[] key(int number) {
        return ByteBuffer.allocate(prefix.length + Integer.BYTES)
                .put(prefix)
                .putInt(number)
                .array();
    }

    /** @throws CorruptDataException if the record can't be decoded or was not written under this key */
    public R read(byte[] key, byte[] record) {
        return type.cast(RecordCodec.decode(Frame.unwrap(family, key, record, parser)));
    }
}
