package dlsms.core.codec;

import com.google.protobuf.Message;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.Application;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.DrawResult;
import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.wire.command.AnyRecord;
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

/** Encodes and decodes state records of any kind. */
public final class RecordCodec {

    private RecordCodec() {}

    /** Encodes a record in its storage format. */
    public static Message encode(StateRecord record) {
        return switch (record) {
            case User user -> UserCodec.encode(user);
            case Seat seat -> SeatCodec.encode(seat);
            case Reservation reservation -> ReservationCodec.encode(reservation);
            case WaitlistEntry entry -> WaitlistCodec.encode(entry);
            case BookingRules rules -> PlaceCodec.encode(rules);
            case OpeningHours hours -> HoursCodec.encode(hours);
            case PlaceDetails details -> PlaceCodec.encode(details);
            case LoanPlace place -> LoanCodec.encode(place);
            case Loan loan -> LoanCodec.encode(loan);
            case Allocation allocation -> AllocationCodec.encode(allocation);
            case Application application -> AllocationCodec.encode(application);
            case DrawEntry entry -> WishCodec.encode(entry);
            case DrawResult result -> WishCodec.encode(result);
            case OwnTexts own -> OwnTextCodec.encode(own);
        };
    }

    /** Decodes the result of {@link #encode}. */
    public static StateRecord decode(Message encoded) {
        return switch (encoded) {
            case UserRecord user -> UserCodec.decode(user);
            case SeatRecord seat -> SeatCodec.decode(seat);
            case ReservationRecord reservation -> ReservationCodec.decode(reservation);
            case WaitlistRecord entry -> WaitlistCodec.decode(entry);
            case dlsms.wire.command.BookingRules rules -> PlaceCodec.decode(rules);
            case dlsms.wire.command.OpeningHours hours -> HoursCodec.decode(hours);
            case dlsms.wire.command.PlaceDetails details -> PlaceCodec.decode(details);
            case StoredLoanPlace place -> LoanCodec.decode(place);
            case StoredLoan loan -> LoanCodec.decode(loan);
            case StoredAllocation allocation -> AllocationCodec.decode(allocation);
            case StoredApplication application -> AllocationCodec.decode(application);
            case StoredDrawEntry entry -> WishCodec.decode(entry);
            case StoredDrawResult result -> WishCodec.decode(result);
            case StoredTexts own -> OwnTextCodec.decode(own);
            default -> throw new IllegalArgumentException("no record: " + encoded.getDescriptorForType());
        };
    }

    /** Encodes a record in a wrapper that identifies its kind. */
    public static AnyRecord encodeAny(StateRecord record) {
        var any = AnyRecord.newBuilder();
        switch (record) {
            case User user -> any.setUser(UserCodec.encode(user));
            case Seat seat -> any.setSeat(SeatCodec.encode(seat));
            case Reservation reservation -> any.setReservation(ReservationCodec.encode(reservation));
            case WaitlistEntry entry -> any.setWaitlist(WaitlistCodec.encode(entry));
            case BookingRules rules -> any.setBookingRules(PlaceCodec.encode(rules));
            case OpeningHours hours -> any.setOpeningHours(HoursCodec.encode(hours));
            case PlaceDetails details -> any.setPlaceDetails(PlaceCodec.encode(details));
            case LoanPlace place -> any.setLoanPlace(LoanCodec.encode(place));
            case Loan loan -> any.setLoan(LoanCodec.encode(loan));
            case Allocation allocation -> any.setAllocation(AllocationCodec.encode(allocation));
            case Application application -> any.setApplication(AllocationCodec.encode(application));
            case DrawEntry entry -> any.setDrawEntry(WishCodec.encode(entry));
            case DrawResult result -> any.setDrawResult(WishCodec.encode(result));
            case OwnTexts own -> any.setOwnTexts(OwnTextCodec.encode(own));
        }
        return any.build();
    }

    /** @throws CorruptDataException if the record is of no known kind */
    public static StateRecord decode(AnyRecord any) {
        return any.getAllFields().values().stream()
                .findFirst()
                .map(record -> decode((Message) record))
                .orElseThrow(() -> new CorruptDataException("a record of no known kind"));
    }
}
