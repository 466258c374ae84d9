package dlsms.feature.reservations;

import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.reservations.BranchReservations.Listing;
import dlsms.feature.reservations.BranchReservations.Position;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Page;
import dlsms.wire.v1.ListBranchReservationsRequest;
import dlsms.wire.v1.ListBranchReservationsResponse;
import dlsms.wire.v1.ListReservationTotalsResponse;
import dlsms.wire.v1.Reservation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts the requests and responses of {@link BranchReservations}. */
final class BranchReservationProtos {

    private static final String ALL_BRANCHES = "-";

    /** The API's times are in the years 1 to 9999. */
    private static final Slot ALL_TIME =
            new Slot(Instant.parse("0001-01-01T00:00:00Z"), Instant.parse("+10000-01-01T00:00:00Z"));

    private BranchReservationProtos() {}

    /** @param user the account that the request's {@code user} refers to */
    static ReservationFilter toFilter(ListBranchReservationsRequest request, Optional<UserId> user) {
        var period = new Slot(
                request.hasStartTime() ? Convert.instant("start_time", request.getStartTime()) : ALL_TIME.start(),
                request.hasEndTime() ? Convert.instant("end_time", request.getEndTime()) : ALL_TIME.end());
        return new ReservationFilter(
                request.getBranch().equals(ALL_BRANCHES) ? Optional.empty() : Optional.of(request.getBranch()),
                request.getArea(),
                request.getSeatId() == 0 ? Optional.empty() : Optional.of(new SeatId(request.getSeatId())),
                Inputs.ordered(period),
                request.getOver(),
                user,
                toStatuses(request.getStatusesList()),
                request.getSeriesId() == 0 ? Optional.empty() : Optional.of(new ReservationId(request.getSeriesId())),
                request.getOmitContinued());
    }

    static Set<dlsms.core.model.Reservation.Status> toStatuses(List<Reservation.Status> requested) {
        if (requested.contains(Reservation.Status.UNRECOGNIZED)) {
            throw Inputs.badValue("statuses", "statuses contains an unknown status");
        }
        return requested.stream()
                .filter(status -> status.getNumber() > 0)
                .map(status -> dlsms.core.model.Reservation.Status.valueOf(status.name()))
                .collect(Collectors.toSet());
    }

    /** A page token holds the number, and then the rank unless it is 0. */
    static Position toPosition(Page page) {
        if (page.after().isEmpty()) {
            return Position.START;
        }
        String[] parts = page.after().split(" ", 2);
        try {
            return new Position(parts.length == 1 ? 0 : Long.parseLong(parts[1]), Integer.parseInt(parts[0]));
        } catch (NumberFormatException _) {
            throw Page.badToken();
        }
    }

    private static String nextToken(Listing<?> listing) {
        return listing.continuesAfter()
                .map(last -> Page.tokenAfter(last.number() + (last.rank() == 0 ? "" : " " + last.rank())))
                .orElse("");
    }

    static ListBranchReservationsResponse ofReservations(Listing<Reservations.Detail> listing) {
        return ListBranchReservationsResponse.newBuilder()
                .addAllReservations(
                        listing.entries().stream().map(ReservationProtos::of).toList())
                .setNextPageToken(nextToken(listing))
                .setTotalSize(listing.totalCount())
                .build();
    }

    static ListReservationTotalsResponse ofTotals(Listing<BranchReservations.Total> listing) {
        var response = ListReservationTotalsResponse.newBuilder()
                .setNextPageToken(nextToken(listing))
                .setTotalSize(listing.totalCount());
        for (BranchReservations.Total total : listing.entries()) {
            response.addTotalsBuilder()
                    .setUserId(total.user().id().value())
                    .setStudentId(total.user().studentId())
                    .setUserName(total.user().name())
                    .setReservationCount(total.count())
                    .setCancelledCount(total.cancelledCount())
                    .setNoShowCount(total.noShowCount())
                    .setMinutes(total.minutes());
        }
        return response.build();
    }
}
