package dlsms.feature.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.ListAlternativesRequest;
import dlsms.wire.v1.ListAlternativesResponse;
import dlsms.wire.v1.ListFullDaysRequest;
import dlsms.wire.v1.ListFullDaysResponse;
import dlsms.wire.v1.ListPossibleEndsRequest;
import dlsms.wire.v1.ListPossibleEndsResponse;
import dlsms.wire.v1.ListWalkInEndsRequest;
import dlsms.wire.v1.SeatPreference;
import dlsms.wire.v1.SuggestionServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Implements the gRPC service dlsms.v1.SuggestionService. */
public final class SuggestionApi extends SuggestionServiceGrpc.SuggestionServiceImplBase {

    private static final int SEATS_MAX = LibraryCommand.ReserveAny.ADJACENT_SEATS_MAX;
    private static final int FULL_DAYS_MAX = 31;

    private final Gateway gateway;
    private final Reservations reservations;

    public SuggestionApi(Gateway gateway, Reservations reservations) {
        this.gateway = gateway;
        this.reservations = reservations;
    }

    @Override
    public void listPossibleEnds(ListPossibleEndsRequest request, StreamObserver<ListPossibleEndsResponse> to) {
        Replies.send(to, incoming -> {
            Inputs.check(Inputs.require(
                    request.getFurtherReservationIdsCount() < (request.hasStartTime() ? 1 : SEATS_MAX),
                    "further_reservation_ids",
                    "further_reservation_ids must have fewer than " + SEATS_MAX + " items, and none with start_time"));
            Call call = incoming.read();
            List<Reservation> group = Stream.concat(
                            Stream.of(request.getReservationId()), request.getFurtherReservationIdsList().stream())
                    .distinct()
                    .map(number -> reservation(call, number))
                    .toList();
            Reservation first = group.getFirst();
            var possible = new PossibleEnds(Trials.of(gateway, call));
            PossibleEnds.Ends ends = request.hasStartTime()
                    ? possible.endsAfterMove(
                            first,
                            request.getSeatId() == 0 ? first.seat() : new SeatId(request.getSeatId()),
                            Convert.instant("start_time", request.getStartTime()))
                    : possible.laterEnds(group);
            return toProto(ends);
        });
    }

    @Override
    public void listAlternatives(ListAlternativesRequest request, StreamObserver<ListAlternativesResponse> to) {
        Replies.send(to, incoming -> {
            Call call = incoming.read();
            Trials trials = Trials.of(gateway, call);
            Optional<Reservation> moved = Optional.of(request.getMovedReservationId())
                    .filter(number -> number != 0)
                    .map(number -> reservation(call, number));
            WantedSeats wanted =
                    AlternativeProtos.toWanted(request, call.actor().user(), moved, trials.now());
            return AlternativeProtos.of(Alternatives.find(trials, wanted));
        });
    }

    @Override
    public void listWalkInEnds(ListWalkInEndsRequest request, StreamObserver<ListPossibleEndsResponse> to) {
        Replies.send(
                to,
                incoming -> toProto(new PossibleEnds(Trials.of(gateway, incoming.read()))
                        .walkInEnds(new SeatId(request.getSeatId()))));
    }

    private static ListPossibleEndsResponse toProto(PossibleEnds.Ends ends) {
        var response = ListPossibleEndsResponse.newBuilder();
        ends.times().forEach(end -> response.addEndTimes(Convert.timestamp(end)));
        ends.refusal().map(ChangeListProtos::of).ifPresent(response::setRefusal);
        return response.build();
    }

    @Override
    public void listFullDays(ListFullDaysRequest request, StreamObserver<ListFullDaysResponse> to) {
        Replies.send(to, incoming -> {
            Call call = incoming.read();
            Inputs.check(
                    Inputs.require(!request.getBranch().isBlank(), "branch", "branch must not be empty"),
                    Inputs.between("day_count", request.getDayCount(), 1, FULL_DAYS_MAX),
                    Inputs.require(request.getPeople() >= 0, "people", "people must not be negative"),
                    Inputs.between("together", request.getTogether(), 0, LibraryCommand.ReserveAny.ADJACENT_SEATS_MAX));
            var preference = SeatPreferenceProtos.parsePreference(SeatPreference.newBuilder()
                    .setBranch(request.getBranch())
                    .setArea(request.getArea())
                    .addAllFeatures(request.getFeaturesList())
                    .build());
            var query = new FullDays.Query(
                    preference.place(),
                    new SeatRequirements(preference.features(), Math.max(1, request.getPeople()), true),
                    Math.max(1, request.getTogether()),
                    Inputs.date("from_date", request.getFromDate()),
                    request.getDayCount());
            var response = ListFullDaysResponse.newBuilder();
            new FullDays(Trials.of(gateway, call)).find(query).forEach(date -> response.addDates(date.toString()));
            return response.build();
        });
    }

    private Reservation reservation(Call call, int number) {
        return reservations.get(call, new ReservationId(number)).reservation();
    }
}
