package dlsms.feature.reservations;

import dlsms.core.model.SeatRequirements;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.FreeTimeServiceGrpc;
import dlsms.wire.v1.ListFullDaysRequest;
import dlsms.wire.v1.ListFullDaysResponse;
import dlsms.wire.v1.ListPossibleEndsResponse;
import dlsms.wire.v1.ListWalkInEndsRequest;
import dlsms.wire.v1.SeatPreference;
import io.grpc.stub.StreamObserver;

/** Implements the gRPC service dlsms.v1.FreeTimeService. */
public final class FreeTimeApi extends FreeTimeServiceGrpc.FreeTimeServiceImplBase {

    private static final int FULL_DAYS_MAX = 31;

    private final Gateway gateway;

    public FreeTimeApi(Gateway gateway) {
        this.gateway = gateway;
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
}
