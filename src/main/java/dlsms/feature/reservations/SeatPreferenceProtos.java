package dlsms.feature.reservations;

import com.google.protobuf.Timestamp;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.ReserveAnySeatResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts seat preferences and {@code ReserveAnySeat} results to and from API messages. */
final class SeatPreferenceProtos {

    private static final String PREFERENCES_FIELD = "preferences";

    private SeatPreferenceProtos() {}

    /** Returns the seat criteria of a user without guests. */
    static SeatCriteria toCriteria(
            UserId user, Timestamp start, Timestamp end, List<dlsms.wire.v1.SeatPreference> input) {
        return new SeatCriteria(user, Convert.slot(start, end), parsePreferences(input), PartyRequest.ALONE);
    }

    private static List<SeatPreference> parsePreferences(List<dlsms.wire.v1.SeatPreference> input) {
        if (input.isEmpty() || input.size() > SeatCriteria.PREFERENCES_MAX) {
            throw Inputs.badValue(
                    PREFERENCES_FIELD, "preferences must have 1 to " + SeatCriteria.PREFERENCES_MAX + " items");
        }
        return input.stream().map(SeatPreferenceProtos::parsePreference).toList();
    }

    static SeatPreference parsePreference(dlsms.wire.v1.SeatPreference input) {
        if (input.getSeatId() != 0) {
            return SeatPreference.of(new SeatId(input.getSeatId()));
        }
        List<String> ids = input.getFeaturesList();
        if (!ids.stream().allMatch(SeatFeature::isWellFormed)) {
            throw Inputs.badValue(PREFERENCES_FIELD, "features must be among " + SeatFeature.VALID_IDS_TEXT);
        }
        List<String> features = Stream.concat(
                        Stream.of(Seat.POWER, Seat.MONITOR).filter(ids::contains),
                        SeatFeature.allOf(ids).stream().map(SeatFeature::fieldName))
                .toList();
        if (features.size() > SeatFeature.BUILT_IN_IDS.size() + OwnFeatures.FEATURES_MAX) {
            throw Inputs.badValue(PREFERENCES_FIELD, "features has more items than a library can have");
        }
        var place = new Scope(input.getBranch(), input.getArea());
        Inputs.check(
                Inputs.require(
                        !place.branch().isBlank(), PREFERENCES_FIELD, "each preference needs a seat_id or a branch"),
                Inputs.place(place));
        Optional<SeatId> near =
                Optional.of(input.getNearSeatId()).filter(id -> id > 0).map(SeatId::new);
        return new SeatPreference(Optional.empty(), place, features, near);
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

    static ReserveAnySeatResponse of(BatchReservations.AnySeatResult result) {
        var response = ReserveAnySeatResponse.newBuilder();
        result.reservations().forEach(each -> response.addReservations(ReservationProtos.of(each)));
        result.waitlistEntry().map(WaitlistApi::entry).ifPresent(response::setWaitlistEntry);
        return response.build();
    }
}
