package dlsms.core.rules.settings;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryDetail;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Adds, renames and removes the library's own seat features. No seat or request ever refers to a removed one.
 *
 * <p>Renaming keeps the id, so it affects no seat or request. A repeating draw entry prevents a removal until its last
 * day. Retired seats lose a removed feature.
 */
public final class OwnFeatureRules {

    private OwnFeatureRules() {}

    public static Decision decide(RuleContext context, OwnFeatureCommand command) {
        return switch (command) {
            case OwnFeatureCommand.SetSeatFeature(SeatFeature feature, OwnFeatures.Names names) ->
                store(context, context.state().ownFeatures().with(feature, names));
            case OwnFeatureCommand.RemoveSeatFeature(SeatFeature feature) -> remove(context, feature);
        };
    }

    private static Decision store(RuleContext context, OwnFeatures features) {
        if (features.all().size() > OwnFeatures.FEATURES_MAX) {
            return Decision.of(Refusal.limitReached("ownFeaturesMax", OwnFeatures.FEATURES_MAX));
        }
        var details = new TreeMap<LibraryDetail, String>();
        details.put(LibraryDetail.SEAT_FEATURES, features.storedText());
        var change = new PlaceDetails.Change(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), details, new TreeMap<>());
        return PlaceRules.updateDetails(context, Cause.PLACE_CHANGED, change::applyTo, Scope.ALL);
    }

    private static Decision remove(RuleContext context, SeatFeature feature) {
        LibraryState state = context.state();
        OwnFeatures defined = state.ownFeatures();
        List<Seat> seats = state.seatIndex()
                .seats(state.seatIndex().seatsWithFeature(feature.fieldName()))
                .toList();
        return defined.checkDefined(List.of(feature))
                .or(() -> checkUnused(state, feature, seats))
                .map(Decision::of)
                .orElseGet(() -> store(context, defined.without(feature)).precededBy(removeFrom(seats, feature)));
    }

    /** Reports requests first, so that staff learn of them before they take the feature off the seats. */
    private static Optional<Outcome.Rejected> checkUnused(LibraryState state, SeatFeature feature, List<Seat> seats) {
        long requestCount = countRequests(state, feature);
        if (requestCount > 0) {
            return Optional.of(Refusal.SEAT_FEATURE_REQUESTED.rejected(requestCount));
        }
        // The pages can't edit retired seats, so these don't prevent the removal.
        long seatCount =
                seats.stream().filter(seat -> !seat.details().retired()).count();
        return seatCount > 0 ? Optional.of(Refusal.SEAT_FEATURE_IN_USE.rejected(seatCount)) : Optional.empty();
    }

    private static long countRequests(LibraryState state, SeatFeature feature) {
        long drawEntryCount = state.draws().entries().stream()
                .filter(entry -> entry.criteria().features().contains(feature))
                .count();
        long waitlistEntryCount = state.waitlist().all().stream()
                .flatMap(entry -> entry.requirements().stream())
                .filter(requirements -> requirements.features().contains(feature.fieldName()))
                .count();
        return drawEntryCount + waitlistEntryCount;
    }

    private static List<LibraryEvent> removeFrom(List<Seat> seats, SeatFeature feature) {
        SeatChange removal = SeatChange.builder().feature(feature, false).build();
        return seats.stream()
                .<LibraryEvent>map(
                        seat -> LibraryEvent.Changed.updated(Cause.SEAT_CHANGED, seat, removal.applyTo(seat)))
                .toList();
    }
}
