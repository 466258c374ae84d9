package dlsms.feature.settings;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Scope;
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
import java.util.stream.Stream;

/** Implements the gRPC service dlsms.v1.OpeningHoursService. */
public final class OpeningHoursApi extends OpeningHoursServiceImplBase {

    private static final int DAYS_DEFAULT = 7;
    private static final int DAYS_MAX = 62;

    private final OpeningSettings settings;

    public OpeningHoursApi(OpeningSettings settings) {
        this.settings = settings;
    }

    @Override
    public void listOpeningHours(ListOpeningHoursRequest request, StreamObserver<ListOpeningHoursResponse> to) {
        Replies.send(
                to,
                incoming -> settings.all(incoming.read()),
                all -> ListOpeningHoursResponse.newBuilder()
                        .addAllOpeningHours(
                                all.stream().map(OpeningHoursProtos::message).toList())
                        .build());
    }

    @Override
    public void listOpenDays(ListOpenDaysRequest request, StreamObserver<ListOpenDaysResponse> to) {
        int days = request.getDayCount() == 0 ? DAYS_DEFAULT : request.getDayCount();
        Replies.send(
                to,
                incoming -> days < 1 || days > DAYS_MAX
                        ? OpeningHoursProtos.completed(Convert.badValue("day_count", "day_count is 1 to " + DAYS_MAX))
                        : settings.effectiveAt(incoming.read(), request.getBranch(), request.getArea())
                                .thenApply(result -> result.flatMap(place -> firstDay(request.getFromDate(), place)
                                        .map(first -> days(place.calendar(), first, days)))),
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
                        .map(day -> day(calendar, day))
                        .toList())
                .build();
    }

    private static OpenDay day(Calendar calendar, LocalDate day) {
        ZoneOffsets zone = calendar.zone();
        List<OpenSpan> open = calendar.openSpans(day);
        return OpenDay.newBuilder()
                .setDate(day.toString())
                .setStartTime(Convert.timestamp(calendar.startOfDay(day)))
                .setEndTime(Convert.timestamp(calendar.startOfDay(day.plusDays(1))))
                .addAllOpenPeriods(open.stream()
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
                incoming -> OpeningHoursProtos.week(request)
                        .then(week -> OpeningHoursProtos.specialDays(request.getSpecialDaysList())
                                .then(special -> settings.set(
                                        incoming.callWithInputHash(request).withReason(request.getReason()),
                                        scope,
                                        new OpeningSettings.RegularHoursInput(request.getTimeZone(), week),
                                        special,
                                        request.getCancelReservations()))),
                OpeningHoursProtos::message);
    }

    @Override
    public void previewOpeningHours(OpeningHours request, StreamObserver<ChangePreview> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(
                to,
                incoming -> OpeningHoursProtos.week(request)
                        .then(week -> OpeningHoursProtos.specialDays(request.getSpecialDaysList())
                                .then(special -> settings.preview(
                                        incoming.read(),
                                        scope,
                                        new OpeningSettings.RegularHoursInput(request.getTimeZone(), week),
                                        special))),
                ChangePreviewProtos::message);
    }

    @Override
    public void previewSpecialDays(SetSpecialDaysRequest request, StreamObserver<ChangePreview> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(
                to,
                incoming -> OpeningHoursProtos.specialDays(request.getSpecialDaysList())
                        .then(special -> OpeningHoursProtos.dates("usual_dates", request.getUsualDatesList())
                                .then(regularDates ->
                                        settings.previewSpecialDays(incoming.read(), scope, special, regularDates))),
                ChangePreviewProtos::message);
    }

    @Override
    public void importHolidays(ImportHolidaysRequest request, StreamObserver<OpeningHours> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(
                to,
                incoming -> OpeningHoursProtos.dates("dates", request.getDatesList())
                        .then(dates -> settings.holidays()
                                .close(
                                        incoming.callWithInputHash(request),
                                        scope,
                                        request.getFile().toByteArray(),
                                        dates,
                                        request.getCancelReservations())),
                OpeningHoursProtos::message);
    }

    @Override
    public void findHolidays(FindHolidaysRequest request, StreamObserver<FindHolidaysResponse> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(
                to,
                incoming -> settings.holidays()
                        .find(incoming.read(), scope, request.getFile().toByteArray()),
                OpeningHoursProtos::message);
    }

    @Override
    public void setSpecialDays(SetSpecialDaysRequest request, StreamObserver<OpeningHours> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(
                to,
                incoming -> OpeningHoursProtos.specialDays(request.getSpecialDaysList())
                        .then(special -> OpeningHoursProtos.dates("usual_dates", request.getUsualDatesList())
                                .then(regularDates -> settings.setSpecialDays(
                                        incoming.call(""),
                                        scope,
                                        special,
                                        regularDates,
                                        request.getCancelReservations()))),
                OpeningHoursProtos::message);
    }
}
