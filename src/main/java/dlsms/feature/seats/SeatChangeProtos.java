package dlsms.feature.seats;

import com.google.protobuf.Message;
import dlsms.core.codec.NamedFieldCodec;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlaceNameField;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatText;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Slot;
import dlsms.integration.language.LanguageTags;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.CreateSeatRequest;
import dlsms.wire.v1.SeatClosing;
import dlsms.wire.v1.SeatPosition;
import dlsms.wire.v1.UpdateAreaRequest;
import dlsms.wire.v1.UpdateBranchRequest;
import dlsms.wire.v1.UpdateSeatRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts API requests to changes of branches, areas and seats. */
final class SeatChangeProtos {

    private SeatChangeProtos() {}

    static PlaceDetails.Change toChange(UpdateBranchRequest request) {
        PlaceDetails.Change change = new PlaceDetails.Change(
                        request.hasName() ? Optional.of(request.getName()) : Optional.empty(),
                        Optional.empty(),
                        request.hasContact() ? Optional.of(request.getContact()) : Optional.empty(),
                        Optional.empty())
                .with(parseTranslatedNames(request, request.getNamesMap()));
        return request.hasPublicRoomTimes() ? change.withPublicRoomTimes(request.getPublicRoomTimes()) : change;
    }

    static PlaceDetails.Change toChange(UpdateAreaRequest request) {
        List<dlsms.core.model.PlanShape> plan = FloorPlanProtos.fromProto(request.getPlan());
        return new PlaceDetails.Change(
                        request.hasName() ? Optional.of(request.getName()) : Optional.empty(),
                        request.hasFloor() ? Optional.of(request.getFloor()) : Optional.empty(),
                        request.hasContact() ? Optional.of(request.getContact()) : Optional.empty(),
                        request.hasPlan() ? Optional.of(plan) : Optional.empty())
                .with(parseTranslatedNames(request, request.getNamesMap()));
    }

    /** Reads and trims the translated names, so that a blank name counts as empty. */
    private static SortedMap<String, String> parseTranslatedNames(Message request, Map<String, String> byTag) {
        SortedMap<String, String> names =
                PlaceNameField.merge(NamedFieldCodec.read(PlaceNameField.values(), request), Map.of());
        byTag.forEach((tag, name) -> names.put(LanguageTags.normalize(tag).orElse(tag), name));
        names.replaceAll((language, name) -> name.strip());
        return names;
    }

    static SeatChange toChange(UpdateSeatRequest request) {
        SortedMap<SeatFeature, Boolean> features = parseFeatures(request);
        Optional<SeatDetails.Closure> closing = parseClosure(request);
        return new SeatChange(
                request.hasLabel() ? Optional.of(request.getLabel()) : Optional.empty(),
                request.hasPower() ? Optional.of(request.getPower()) : Optional.empty(),
                request.hasMonitor() ? Optional.of(request.getMonitor()) : Optional.empty(),
                parseMaintenance(request, closing),
                features,
                NamedFieldCodec.readQuantities(request),
                closing,
                position(request.hasPosition(), request.getPosition()),
                request.hasRetired() ? Optional.of(request.getRetired()) : Optional.empty(),
                request.hasArea() ? Optional.of(request.getArea()) : Optional.empty(),
                NamedFieldCodec.read(SeatText.values(), request));
    }

    /** Returns the attributes of a new seat that the AddSeat command has no fields for. */
    static SeatChange additionalAttributes(CreateSeatRequest request) {
        SortedMap<SeatFeature, Boolean> features = new TreeMap<>();
        SeatFeature.allOf(request.getFeaturesList()).forEach(feature -> features.put(feature, true));
        return new SeatChange(
                Optional.of(request.getLabel()).filter(label -> !label.isEmpty()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                features,
                NamedFieldCodec.readQuantities(request),
                Optional.empty(),
                position(request.hasPosition(), request.getPosition()),
                Optional.empty(),
                Optional.empty(),
                NamedFieldCodec.read(SeatText.values(), request));
    }

    private static Optional<SeatDetails.Position> position(boolean isGiven, SeatPosition position) {
        return isGiven ? Optional.of(new SeatDetails.Position(position.getX(), position.getY())) : Optional.empty();
    }

    private static SortedMap<SeatFeature, Boolean> parseFeatures(UpdateSeatRequest request) {
        SortedMap<SeatFeature, Boolean> features = new TreeMap<>();
        for (SeatFeature feature : SeatFeature.BUILT_IN) {
            var field = UpdateSeatRequest.getDescriptor().findFieldByName(feature.fieldName());
            if (request.hasField(field)) {
                features.put(feature, (Boolean) request.getField(field));
            }
        }
        Map<String, Boolean> ownFeatures = request.getOwnFeaturesMap();
        if (ownFeatures.size() > OwnFeatures.FEATURES_MAX) {
            throw Inputs.badValue("own_features", "own_features has at most " + OwnFeatures.FEATURES_MAX + " keys");
        }
        ownFeatures.forEach((id, isPresent) -> features.put(Inputs.ownFeature("own_features", id), isPresent));
        return features;
    }

    /** If an open-ended closure says when the seat closes, {@code closed} doesn't close it earlier. */
    private static Optional<Boolean> parseMaintenance(
            UpdateSeatRequest request, Optional<SeatDetails.Closure> closure) {
        boolean hasOwnStart = request.getClosed()
                && closure.filter(SeatDetails.Closure::isOpenEnded).isPresent();
        return request.hasClosed() && !hasOwnStart ? Optional.of(request.getClosed()) : Optional.empty();
    }

    private static Optional<SeatDetails.Closure> parseClosure(UpdateSeatRequest request) {
        if (request.hasRemoveClosingTime()) {
            return Optional.of(parseClosureRemoval(request));
        }
        SeatClosing closing = request.getClosing();
        if (!request.hasClosing()) {
            return Optional.empty();
        }
        if (closing.hasStartTime() && !closing.hasEndTime()) {
            Slot slot = Convert.toOrderedSlot(closing.getStartTime(), Convert.timestamp(SeatDetails.Closure.NO_END));
            return Optional.of(SeatDetails.Closure.openEnded(
                    slot.start(), closing.getReason().isEmpty() ? request.getReason() : closing.getReason()));
        }
        Slot slot = closing.hasStartTime() || closing.hasEndTime()
                ? Convert.toOrderedSlot(closing.getStartTime(), closing.getEndTime())
                : SeatDetails.Closure.NONE.slot();
        return Optional.of(new SeatDetails.Closure(slot, closing.getReason()));
    }

    private static SeatDetails.Closure parseClosureRemoval(UpdateSeatRequest request) {
        if (request.hasClosing()) {
            throw Inputs.badValue("remove_closing_time", "remove_closing_time can't be combined with closing");
        }
        return SeatDetails.Closure.removalOf(Convert.instant("remove_closing_time", request.getRemoveClosingTime()));
    }
}
