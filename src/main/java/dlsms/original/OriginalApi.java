package dlsms.original;

import dlsms.feature.account.Access;
import dlsms.feature.cluster.Backups;
import dlsms.feature.cluster.OperatorServices;
import dlsms.feature.cluster.WriteProbe;
import dlsms.feature.notices.NoticeFeed;
import dlsms.feature.reservations.ReservationList;
import dlsms.feature.reservations.Reservations;
import dlsms.feature.reservations.Waitlist;
import dlsms.feature.seats.Seats;
import io.grpc.BindableService;
import java.util.List;

/**
 * The original system's API: the services of the protobuf package {@code library}, and one method of {@code
 * raft.RaftService}.
 */
public final class OriginalApi {

    private OriginalApi() {}

    public static List<BindableService> services(
            Seats seats,
            Reservations reservations,
            ReservationList reservationList,
            Waitlist waitlist,
            NoticeFeed notices,
            OperatorServices operatorServices,
            Backups backups,
            Access access) {
        return List.of(
                new AuthEndpoint(access.logIns()),
                new SeatEndpoint(seats),
                new ReservationEndpoint(reservations, reservationList),
                new NotifyEndpoint(waitlist, notices),
                new OperationEndpoint(operatorServices.probe()),
                new OperatorEndpoint(seats, operatorServices, backups, access));
    }

    /**
     * Returns a {@code raft.RaftService} that offers only SubmitOperation, which the original system's clients call on
     * either port.
     */
    public static BindableService probe(WriteProbe writeProbe) {
        return new RaftEndpoint(writeProbe);
    }
}
