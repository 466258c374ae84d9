package dlsms.feature.reservations;

import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.service.FailureException;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.ListAlternativesRequest;
import dlsms.wire.v1.ListAlternativesResponse;
import dlsms.wire.v1.SeatPreference;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts the request and the response of {@code ListAlternatives}. */
final class AlternativeProtos {

    private static final int ONLY_SEATS_MAX = 200;

    private AlternativeProtos() {}

    static WantedSeats toWanted(
            ListAlternativesRequest request, UserId user, Optional<Reservation> moved, Instant now) {
        int together = request.getTogether() == 0 ? 1 : request.getTogether();
        Inputs.check(
                Inputs.require(!request.getBranch().isBlank(), "branch", "branch must not be empty"),
                Inputs.between("together", together, 1, LibraryCommand.ReserveAny.ADJACENT_SEATS_MAX),
                Inputs.require(together == 1 || moved.isEmpty(), "together", "only one reservation can move"),
                Inputs.between("people", request.getPeople(), 0, Rooms.PARTY_SIZE_MAX),
                Inputs.require(
                        request.getOnlySeatIdsCount() <= ONLY_SEATS_MAX,
                        "only_seat_ids",
                        "only_seat_ids must have at most " + ONLY_SEATS_MAX + " items"));
        Slot asked = periodOf(request, now);
        Optional<Reservation> keptTimes = moved.filter(
                each -> !request.hasStartTime() && each.slot().end().equals(asked.end()));
        Slot period = remainder(keptTimes.map(Reservation::slot).orElse(asked), now);
        int people = Math.max(
                request.getPeople(), moved.map(each -> each.party().people()).orElse(1));
        SeatCriteria criteria = SeatPreferenceProtos.toCriteria(
                user, Convert.timestamp(period.start()), Convert.timestamp(period.end()), preferencesOf(request));
        return new WantedSeats(
                criteria.with(new PartyRequest(people, List.of())),
                together,
                request.getOnlySeatIdsList().stream().map(SeatId::new).collect(Collectors.toUnmodifiableSet()),
                moved,
                keptTimes.isPresent());
    }

    private static Slot periodOf(ListAlternativesRequest request, Instant now) {
        Convert.requireSet(request.hasEndTime(), "end_time");
        return request.hasStartTime()
                ? Convert.toOrderedSlot(request.getStartTime(), request.getEndTime())
                : new Slot(now.truncatedTo(ChronoUnit.MINUTES), Convert.instant("end_time", request.getEndTime()));
    }

    private static Slot remainder(Slot period, Instant now) {
        if (!period.end().isAfter(now)) {
            throw new FailureException(Refusal.ALREADY_OVER);
        }
        return period.from(now.truncatedTo(ChronoUnit.MINUTES));
    }

    private static List<SeatPreference> preferencesOf(ListAlternativesRequest request) {
        List<SeatPreference> preferences = new ArrayList<>();
        preferences.add(SeatPreference.newBuilder()
                .setBranch(request.getBranch())
                .setArea(request.getSeatId() == 0 ? request.getArea() : "")
                .addAllFeatures(request.getFeaturesList())
                .build());
        if (request.getSeatId() != 0) {
            preferences.add(
                    SeatPreference.newBuilder().setSeatId(request.getSeatId()).build());
        }
        return preferences;
    }

    static ListAlternativesResponse of(Alternatives.Found found) {
        var response = ListAlternativesResponse.newBuilder();
        found.seats().forEach(each -> response.addSeats(of(each, found)));
        found.shorter().ifPresent(each -> response.setShorter(of(each, found)));
        found.later().ifPresent(each -> response.setLater(of(each, found)));
        found.twoSeats().ifPresent(each -> response.setTwoSeats(of(each, found)));
        found.areas()
                .forEach(area -> response.addAreasBuilder().setArea(area.name()).setFreeCount(area.freeCount()));
        return response.build();
    }

    private static dlsms.wire.v1.Alternative of(Alternative alternative, Alternatives.Found found) {
        var message = dlsms.wire.v1.Alternative.newBuilder()
                .setArea(alternative.firstSeat().area())
                .setBeside(found.besideWanted().contains(alternative.firstSeat().id()))
                .setNeedsParty(alternative.condition() == Alternative.Condition.PARTY)
                .setWalkIn(alternative.condition() == Alternative.Condition.WALK_IN);
        alternative
                .parts()
                .forEach(part -> message.addReservationsBuilder()
                        .setSeatId(part.seat().number())
                        .setStartTime(Convert.timestamp(part.period().start()))
                        .setEndTime(Convert.timestamp(part.period().end())));
        return message.build();
    }
}
