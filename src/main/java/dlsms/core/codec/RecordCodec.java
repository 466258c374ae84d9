package dlsms.core.codec;

import com.google.protobuf.Message;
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
            case DrawEntry entry -> SeatCriteriaCodec.encode(entry);
            case DrawResult result -> SeatCriteriaCodec.encode(result);
            case CustomTexts customTexts -> CustomTextCodec.encode(customTexts);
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
            case StoredDrawEntry entry -> SeatCriteriaCodec.decode(entry);
            case StoredDrawResult result -> SeatCriteriaCodec.decode(result);
            case StoredTexts customTexts -> CustomTextCodec.decode(customTexts);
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
            case DrawEntry entry -> any.setDrawEntry(SeatCriteriaCodec.encode(entry));
            case DrawResult result -> any.setDrawResult(SeatCriteriaCodec.encode(result));
            case CustomTexts customTexts -> any.setOwnTexts(CustomTextCodec.encode(customTexts));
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
