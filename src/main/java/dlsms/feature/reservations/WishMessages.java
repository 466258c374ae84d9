package dlsms.feature.reservations;

import com.google.protobuf.Timestamp;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.ReserveAnySeatResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts requests for any seat that fits, and their results, from and to API messages. */
final class WishMessages {

    private static final String FIELD = "preferences";
    private static final List<String> FEATURES = Stream.concat(
                    Stream.of(Seat.POWER, Seat.MONITOR),
                    Stream.of(SeatFeature.values()).map(SeatFeature::field))
            .toList();

    private WishMessages() {}

    /** Returns the seat criteria of a user without guests. */
    static Result<SeatWish> wish(
            UserId user, Timestamp start, Timestamp end, List<dlsms.wire.v1.SeatPreference> given) {
        return Convert.slot(start, end)
                .flatMap(slot -> preferences(given).map(all -> new SeatWish(user, slot, all, PartyWish.ALONE)));
    }

    private static Result<List<SeatPreference>> preferences(List<dlsms.wire.v1.SeatPreference> given) {
        return given.isEmpty() || given.size() > SeatWish.PREFERENCES_MAX
                ? Convert.badValue(FIELD, "preferences must have 1 to " + SeatWish.PREFERENCES_MAX + " items")
                : Result.each(given, WishMessages::preference);
    }

    private static Result<SeatPreference> preference(dlsms.wire.v1.SeatPreference given) {
        if (given.getSeatId() != 0) {
            return Result.ok(SeatPreference.of(new SeatId(given.getSeatId())));
        }
        if (!FEATURES.containsAll(given.getFeaturesList())) {
            return Convert.badValue(FIELD, "features must be among " + String.join(", ", FEATURES));
        }
        var place = new Scope(given.getBranch(), given.getArea());
        return Inputs.check(
                        Inputs.unless(!place.branch().isBlank(), FIELD, "each preference needs a seat_id or a branch"),
                        Inputs.place(place))
                .map(valid -> new SeatPreference(
                        Optional.empty(),
                        place,
                        FEATURES.stream()
                                .filter(given.getFeaturesList()::contains)
                                .toList(),
                        Optional.of(given.getNearSeatId()).filter(id -> id > 0).map(SeatId::new)));
    }

    static dlsms.wire.v1.SeatPreference of(SeatPreference preference) {
        return dlsms.wire.v1.SeatPreference.newBuilder()
                .setSeatId(preference.seat().map(SeatId::value).orElse(0))
                .setBranch(preference.place().branch())
                .setArea(preference.place().area())
                .addAllFeatures(preference.features())
                .setNearSeatId(preference.near().map(SeatId::value).orElse(0))
                .build();
    }

    static ReserveAnySeatResponse of(SeveralReservations.Fitted fitted) {
        var response = ReserveAnySeatResponse.newBuilder();
        fitted.reservations().forEach(each -> response.addReservations(ReservationMessages.of(each)));
        fitted.waiting().map(WaitlistApi::entry).ifPresent(response::setWaitlistEntry);
        return response.build();
    }
}
