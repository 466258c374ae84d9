package dlsms.feature.settings;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Revisions;
import dlsms.core.model.value.MessageChannel;
import dlsms.service.Call;
import dlsms.service.Inputs;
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
import java.util.SortedSet;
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
        Replies.send(to, incoming -> {
            List<dlsms.core.model.OpeningHours> all = settings.all(incoming.read());
            return ListOpeningHoursResponse.newBuilder()
                    .setRevision(Revisions.ofHours(all))
                    .addAllOpeningHours(
                            all.stream().map(OpeningHoursProtos::toProto).toList())
                    .build();
        });
    }

    @Override
    public void listOpenDays(ListOpenDaysRequest request, StreamObserver<ListOpenDaysResponse> to) {
        int dayCount = request.getDayCount() == 0 ? DAYS_DEFAULT : request.getDayCount();
        Replies.send(to, incoming -> {
            Inputs.check(Inputs.between("day_count", dayCount, 1, DAYS_MAX));
            OpeningSettings.EffectiveHours place =
                    settings.readEffectiveHours(incoming.read(), request.getBranch(), request.getArea());
            LocalDate first = OpeningHoursProtos.parseOptionalDate("from_date", request.getFromDate())
                    .orElse(place.today());
            Inputs.check(Inputs.staysInRange("day_count", first.plusDays(dayCount - 1L)));
            return days(place.calendar(), first, dayCount);
        });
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
        Replies.send(to, incoming -> {
            Call call = incoming.callWithInputHash(request)
                    .withReason(request.getReason())
                    .withExpectedRevision(request.getExpectedRevision());
            return OpeningHoursProtos.toProto(settings.set(
                    call,
                    scope,
                    parseRegularHours(request),
                    OpeningHoursProtos.parseSpecialDays(request.getSpecialDaysList()),
                    request.getCancelReservations()));
        });
    }

    @Override
    public void previewOpeningHours(OpeningHours request, StreamObserver<ChangePreview> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.sendSized(
                to,
                incoming -> settings.preview(
                        incoming.read().withExpectedRevision(request.getExpectedRevision()),
                        scope,
                        parseRegularHours(request),
                        OpeningHoursProtos.parseSpecialDays(request.getSpecialDaysList())),
                preview -> preview.effects().reservations().size(),
                preview -> HoursPlanProtos.toProto(preview, messageChannels));
    }

    private static OpeningSettings.RegularHoursInput parseRegularHours(OpeningHours request) {
        Optional<String> zone = request.hasTimeZone() ? Optional.of(request.getTimeZone()) : Optional.empty();
        return new OpeningSettings.RegularHoursInput(zone, OpeningHoursProtos.parseWeek(request));
    }

    @Override
    public void previewSpecialDays(SetSpecialDaysRequest request, StreamObserver<ChangePreview> to) {
        Replies.sendSized(
                to,
                incoming -> settings.previewSpecialDays(
                        incoming.read(),
                        OpeningHoursProtos.toCommand(
                                request.toBuilder().setCancelReservations(true).build()),
                        HoursPlanProtos.parseChoices(request)),
                preview -> preview.effects().reservations().size(),
                preview -> HoursPlanProtos.toProto(preview, messageChannels));
    }

    @Override
    public void importHolidays(ImportHolidaysRequest request, StreamObserver<OpeningHours> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(to, incoming -> {
            SortedSet<LocalDate> dates = OpeningHoursProtos.parseDates("dates", request.getDatesList());
            return OpeningHoursProtos.toProto(settings.holidays()
                    .close(
                            incoming.callWithInputHash(request),
                            scope,
                            new Holidays.CalendarUpload(request.getFile().toByteArray(), request.getEncoding()),
                            dates,
                            HoursPlanProtos.parseChoices(request),
                            request.getCancelReservations()));
        });
    }

    @Override
    public void findHolidays(FindHolidaysRequest request, StreamObserver<FindHolidaysResponse> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(
                to,
                incoming -> OpeningHoursProtos.toProto(settings.holidays()
                        .find(
                                incoming.read(),
                                scope,
                                new Holidays.CalendarUpload(request.getFile().toByteArray(), request.getEncoding()))));
    }

    @Override
    public void setSpecialDays(SetSpecialDaysRequest request, StreamObserver<OpeningHours> to) {
        Replies.send(to, incoming -> {
            Call call = incoming.callWithInputHash(request).withExpectedRevision(request.getExpectedRevision());
            return OpeningHoursProtos.toProto(settings.setSpecialDays(
                    call, OpeningHoursProtos.toCommand(request), HoursPlanProtos.parseChoices(request)));
        });
    }
}
