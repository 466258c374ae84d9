package dlsms.feature.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.ListPossibleAreasRequest;
import dlsms.wire.v1.ListPossibleAreasResponse;
import dlsms.wire.v1.ListPossibleEndsRequest;
import dlsms.wire.v1.ListPossibleEndsResponse;
import dlsms.wire.v1.SeatPreference;
import dlsms.wire.v1.SuggestionServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Implements the gRPC service dlsms.v1.SuggestionService. */
public final class SuggestionApi extends SuggestionServiceGrpc.SuggestionServiceImplBase {

    private static final int SEATS_MAX = LibraryCommand.ReserveAny.ADJACENT_SEATS_MAX;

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
            var possible = new PossibleEnds(trialsFor(call));
            PossibleEnds.Ends ends = request.hasStartTime()
                    ? possible.endsAfterMove(
                            first,
                            request.getSeatId() == 0 ? first.seat() : new SeatId(request.getSeatId()),
                            Convert.instant("start_time", request.getStartTime()))
                    : possible.laterEnds(group);
            var response = ListPossibleEndsResponse.newBuilder();
            ends.times().forEach(end -> response.addEndTimes(Convert.timestamp(end)));
            ends.refusal().map(ChangeListProtos::of).ifPresent(response::setRefusal);
            return response.build();
        });
    }

    @Override
    public void listPossibleAreas(ListPossibleAreasRequest request, StreamObserver<ListPossibleAreasResponse> to) {
        Replies.send(to, incoming -> {
            Call call = incoming.read();
            int together = request.getTogether() == 0 ? 1 : request.getTogether();
            Inputs.check(
                    Inputs.between("together", together, 1, SEATS_MAX),
                    Inputs.require(!request.getBranch().isBlank(), "branch", "branch must not be empty"));
            var preference = SeatPreference.newBuilder()
                    .setBranch(request.getBranch())
                    .addAllFeatures(request.getFeaturesList());
            SeatCriteria criteria = SeatPreferenceProtos.toCriteria(
                    call.actor().user(), request.getStartTime(), request.getEndTime(), List.of(preference.build()));
            Optional<Reservation> moved = Optional.of(request.getMovedReservationId())
                    .filter(number -> number != 0)
                    .map(number -> reservation(call, number));
            var response = ListPossibleAreasResponse.newBuilder();
            new PossibleAreas(trialsFor(call))
                    .areas(criteria, together, moved)
                    .forEach(area ->
                            response.addAreasBuilder().setArea(area.name()).setFreeCount(area.freeCount()));
            return response.build();
        });
    }

    private Reservation reservation(Call call, int number) {
        return reservations.get(call, new ReservationId(number)).reservation();
    }

    /** Only the first read asks the leader. */
    private Trials trialsFor(Call call) {
        var reader = new Trials.Reader() {
            private Call next = call;

            @Override
            public <R> R read(Function<LibraryState, R> query) {
                R result = gateway.read(next, query);
                next = call.withLocalRead();
                return result;
            }
        };
        return new Trials(reader, gateway.machine().rules(), call.actor(), gateway.now());
    }
}
