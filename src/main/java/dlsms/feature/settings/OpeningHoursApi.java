package dlsms.feature.settings;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Revisions;
import dlsms.core.model.value.MessageChannel;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.ChangePreview;
import dlsms.wire.v1.FindHolidaysRequest;
import dlsms.wire.v1.FindHolidaysResponse;
import dlsms.wire.v1.ImportHolidaysRequest;
import dlsms.wire.v1.ListOpenDaysRequest;
import dlsms.wire.v1.ListOpenDaysResponse;
import dlsms.wire.v1.ListOpeningHoursRequest;
import dlsms.wire.v1.ListOpeningHoursResponse;
import dlsms.wire.v1.OpenDay;
import dlsms.wire.v1.OpenPeriod;
import dlsms.wire.v1.OpeningHours;
import dlsms.wire.v1.OpeningHoursServiceGrpc.OpeningHoursServiceImplBase;
import dlsms.wire.v1.SetSpecialDaysRequest;
import io.grpc.stub.StreamObserver;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Implements the gRPC service dlsms.v1.OpeningHoursService. */
public final class OpeningHoursApi extends OpeningHoursServiceImplBase {

    private static final int DAYS_DEFAULT = 7;
    private static final int DAYS_MAX = 62;

    private final OpeningSettings settings;
    private final Set<MessageChannel> messageChannels;

    public OpeningHoursApi(OpeningSettings settings, Set<MessageChannel> messageChannels) {
        this.settings = settings;
        this.messageChannels = messageChannels;
    }

    @Override
    public void listOpeningHours(ListOpeningHoursRequest request, StreamObserver<ListOpeningHoursResponse> to) {
        Replies.send(
                to,
                incoming -> settings.all(incoming.read()),
                all -> ListOpeningHoursResponse.newBuilder()
                        .setRevision(Revisions.ofHours(all))
                        .addAllOpeningHours(
                                all.stream().map(OpeningHoursProtos::toProto).toList())
                        .build());
    }

    @Override
    public void listOpenDays(ListOpenDaysRequest request, StreamObserver<ListOpenDaysResponse> to) {
        int dayCount = request.getDayCount() == 0 ? DAYS_DEFAULT : request.getDayCount();
        Replies.send(
                to,
                incoming -> dayCount < 1 || dayCount > DAYS_MAX
                        ? OpeningHoursProtos.completed(Convert.badValue("day_count", "day_count is 1 to " + DAYS_MAX))
                        : settings.readEffectiveHours(incoming.read(), request.getBranch(), request.getArea())
                                .thenApply(result -> result.flatMap(place -> firstDay(request.getFromDate(), place)
                                        .map(first -> days(place.calendar(), first, dayCount)))),
                response -> response);
    }

    private static Result<LocalDate> firstDay(String date, OpeningSettings.EffectiveHours place) {
        return date.isEmpty() ? Result.ok(place.today()) : Inputs.date("from_date", date);
    }

    public static ListOpenDaysResponse days(Calendar calendar, LocalDate first, int count) {
        return ListOpenDaysResponse.newBuilder()
                .setTimeZone(calendar.zone().zone())
                .addAllDays(Stream.iterate(first, day -> day.plusDays(1))
                        .limit(count)
                        .map(day -> toOpenDay(calendar, day))
                        .toList())
                .build();
    }

    private static OpenDay toOpenDay(Calendar calendar, LocalDate day) {
        ZoneOffsets zone = calendar.zone();
        List<OpenSpan> openSpans = calendar.openSpans(day);
        return OpenDay.newBuilder()
                .setDate(day.toString())
                .setStartTime(Convert.timestamp(calendar.startOfDay(day)))
                .setEndTime(Convert.timestamp(calendar.startOfDay(day.plusDays(1))))
                .addAllOpenPeriods(openSpans.stream()
                        .map(span -> OpenPeriod.newBuilder()
                                .setStartTime(Convert.timestamp(span.start(day, zone)))
                                .setEndTime(Convert.timestamp(span.end(day, zone)))
                                .build())
                        .toList())
                .setReason(calendar.specialDay(day)
                        .map(dlsms.core.hours.SpecialDay::reason)
                        .orElse(""))
                .build();
    }

    @Override
    public void setOpeningHours(OpeningHours request, StreamObserver<OpeningHours> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(
                to,
                incoming -> OpeningHoursProtos.parseWeek(request)
                        .then(week -> OpeningHoursProtos.parseSpecialDays(request.getSpecialDaysList())
                                .then(specialDays -> settings.set(
                                        incoming.callWithInputHash(request)
                                                .withReason(request.getReason())
                                                .withExpectedRevision(request.getExpectedRevision()),
                                        scope,
                                        new OpeningSettings.RegularHoursInput(zoneOf(request), week),
                                        specialDays,
                                        request.getCancelReservations()))),
                OpeningHoursProtos::toProto);
    }

    @Override
    public void previewOpeningHours(OpeningHours request, StreamObserver<ChangePreview> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.sendSized(
                to,
                incoming -> OpeningHoursProtos.parseWeek(request)
                        .then(week -> OpeningHoursProtos.parseSpecialDays(request.getSpecialDaysList())
                                .then(specialDays -> settings.preview(
                                        incoming.read().withExpectedRevision(request.getExpectedRevision()),
                                        scope,
                                        new OpeningSettings.RegularHoursInput(zoneOf(request), week),
                                        specialDays))),
                preview -> preview.effects().reservations().size(),
                preview -> HoursPlanProtos.toProto(preview, messageChannels));
    }

    private static Optional<String> zoneOf(OpeningHours request) {
        return request.hasTimeZone() ? Optional.of(request.getTimeZone()) : Optional.empty();
    }

    @Override
    public void previewSpecialDays(SetSpecialDaysRequest request, StreamObserver<ChangePreview> to) {
        Replies.sendSized(
                to,
                incoming -> OpeningHoursProtos.toCommand(
                                request.toBuilder().setCancelReservations(true).build())
                        .then(command -> HoursPlanProtos.parseChoices(request)
                                .then(choices -> settings.previewSpecialDays(incoming.read(), command, choices))),
                preview -> preview.effects().reservations().size(),
                preview -> HoursPlanProtos.toProto(preview, messageChannels));
    }

    @Override
    public void importHolidays(ImportHolidaysRequest request, StreamObserver<OpeningHours> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(
                to,
                incoming -> OpeningHoursProtos.parseDates("dates", request.getDatesList())
                        .then(dates -> settings.holidays()
                                .close(
                                        incoming.callWithInputHash(request),
                                        scope,
                                        new Holidays.CalendarUpload(
                                                request.getFile().toByteArray(), request.getEncoding()),
                                        dates,
                                        HoursPlanProtos.parseChoices(request),
                                        request.getCancelReservations())),
                OpeningHoursProtos::toProto);
    }

    @Override
    public void findHolidays(FindHolidaysRequest request, StreamObserver<FindHolidaysResponse> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(
                to,
                incoming -> settings.holidays()
                        .find(
                                incoming.read(),
                                scope,
                                new Holidays.CalendarUpload(request.getFile().toByteArray(), request.getEncoding())),
                OpeningHoursProtos::toProto);
    }

    @Override
    public void setSpecialDays(SetSpecialDaysRequest request, StreamObserver<OpeningHours> to) {
        Replies.send(
                to,
                incoming -> OpeningHoursProtos.toCommand(request)
                        .then(command -> HoursPlanProtos.parseChoices(request)
                                .then(choices -> settings.setSpecialDays(
                                        incoming.callWithInputHash(request)
                                                .withExpectedRevision(request.getExpectedRevision()),
                                        command,
                                        choices))),
                OpeningHoursProtos::toProto);
    }
}
