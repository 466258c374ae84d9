package dlsms.service.methods;

import com.google.protobuf.Descriptors.FileDescriptor;
import dlsms.wire.library.Library;
import dlsms.wire.raft.Raft;
import dlsms.wire.v1.AccountEndsProto;
import dlsms.wire.v1.Accounts;
import dlsms.wire.v1.AllocationsProto;
import dlsms.wire.v1.Audit;
import dlsms.wire.v1.BookingRulesProto;
import dlsms.wire.v1.DailyDrawsProto;
import dlsms.wire.v1.Doctor;
import dlsms.wire.v1.Imports;
import dlsms.wire.v1.LibraryProto;
import dlsms.wire.v1.LoansProto;
import dlsms.wire.v1.MessageQueueProto;
import dlsms.wire.v1.Messages;
import dlsms.wire.v1.Notices;
import dlsms.wire.v1.OpeningHoursProto;
import dlsms.wire.v1.Operator;
import dlsms.wire.v1.OverviewProto;
import dlsms.wire.v1.Pictures;
import dlsms.wire.v1.PresenceProto;
import dlsms.wire.v1.Privacy;
import dlsms.wire.v1.ReportsProto;
import dlsms.wire.v1.ReservationChangesProto;
import dlsms.wire.v1.Reservations;
import dlsms.wire.v1.RoomsProto;
import dlsms.wire.v1.RoundsProto;
import dlsms.wire.v1.Seats;
import dlsms.wire.v1.SuggestionsProto;
import dlsms.wire.v1.TermsProto;
import dlsms.wire.v1.TextsProto;
import dlsms.wire.v1.Waitlist;
import java.util.stream.Stream;

/** The .proto files that define the public API. */
public final class PublicApi {

    private PublicApi() {}

    /** Returns the files of the current API. */
    public static Stream<FileDescriptor> v1() {
        return Stream.of(
                Accounts.getDescriptor(),
                AccountEndsProto.getDescriptor(),
                TermsProto.getDescriptor(),
                Seats.getDescriptor(),
                Reservations.getDescriptor(),
                ReservationChangesProto.getDescriptor(),
                SuggestionsProto.getDescriptor(),
                RoomsProto.getDescriptor(),
                LoansProto.getDescriptor(),
                AllocationsProto.getDescriptor(),
                PresenceProto.getDescriptor(),
                RoundsProto.getDescriptor(),
                Waitlist.getDescriptor(),
                DailyDrawsProto.getDescriptor(),
                LibraryProto.getDescriptor(),
                Pictures.getDescriptor(),
                TextsProto.getDescriptor(),
                Notices.getDescriptor(),
                OverviewProto.getDescriptor(),
                Messages.getDescriptor(),
                MessageQueueProto.getDescriptor(),
                BookingRulesProto.getDescriptor(),
                OpeningHoursProto.getDescriptor(),
                Imports.getDescriptor(),
                ReportsProto.getDescriptor(),
                Audit.getDescriptor(),
                Privacy.getDescriptor(),
                Doctor.getDescriptor(),
                Operator.getDescriptor());
    }

    static Stream<FileDescriptor> allFiles() {
        return Stream.concat(Stream.of(Library.getDescriptor(), Raft.getDescriptor()), v1());
    }
}
