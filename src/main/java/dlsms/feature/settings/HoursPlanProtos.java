package dlsms.feature.settings;

import dlsms.core.hours.OpenSpan;
import dlsms.core.model.Scope;
import dlsms.core.model.value.MessageChannel;
import dlsms.service.Inputs;
import dlsms.wire.v1.ChangePreview;
import dlsms.wire.v1.ImportHolidaysRequest;
import dlsms.wire.v1.InnerPlaceHours;
import dlsms.wire.v1.PlaceChoice;
import dlsms.wire.v1.SetSpecialDaysRequest;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Converts the preview of a change of opening hours, and staff's choices about it, to and from API messages. */
final class HoursPlanProtos {

    private HoursPlanProtos() {}

    static ChangePreview toProto(OpeningSettings.Preview preview, Set<MessageChannel> channels) {
        var message = ChangePreviewProtos.toProto(preview.effects(), channels).toBuilder();
        for (ClosedDay day : preview.plan().closedDays()) {
            message.addClosedDaysBuilder()
                    .setDate(day.date().toString())
                    .setOpenTimes(OpenSpan.format(day.open()))
                    .setReason(day.reason())
                    .setRegular(day.isRegular())
                    .setKept(day.isKept());
        }
        preview.plan().places().forEach(place -> message.addInnerPlaces(toProto(place)));
        return message.build();
    }

    private static InnerPlaceHours toProto(InnerPlace place) {
        var message = InnerPlaceHours.newBuilder()
                .setBranch(place.scope().branch())
                .setArea(place.scope().area());
        place.dates()
                .forEach((change, dates) -> message.addDaysBuilder()
                        .addAllDates(dates.stream().map(LocalDate::toString).toList())
                        .setOldOpenTimes(OpenSpan.format(change.before()))
                        .setNewOpenTimes(OpenSpan.format(change.after())));
        return message.build();
    }

    static HoursChoices parseChoices(SetSpecialDaysRequest request) {
        Map<LocalDate, Boolean> keptByDate = request.getClosedDaysList().stream()
                .collect(Collectors.toMap(
                        day -> Inputs.date("closed_days", day.getDate()), day -> day.getKept(), Boolean::logicalOr));
        return new HoursChoices(request.getKeepClosedDays(), keptByDate, parsePlaces(request.getInnerPlacesList()));
    }

    static HoursChoices parseChoices(ImportHolidaysRequest request) {
        return new HoursChoices(false, Map.of(), parsePlaces(request.getInnerPlacesList()));
    }

    private static SortedMap<Scope, HoursChoices.Choice> parsePlaces(List<PlaceChoice> places) {
        var choices = new TreeMap<Scope, HoursChoices.Choice>();
        for (PlaceChoice place : places) {
            var scope = new Scope(place.getBranch(), place.getArea());
            switch (place.getHours()) {
                case FOLLOW -> choices.put(scope, HoursChoices.Choice.FOLLOW);
                case KEEP -> choices.put(scope, HoursChoices.Choice.KEEP);
                case HOURS_UNSPECIFIED, UNRECOGNIZED -> {}
            }
        }
        return choices;
    }
}
