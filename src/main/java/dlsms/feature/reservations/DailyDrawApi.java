package dlsms.feature.reservations;

import dlsms.core.model.DrawEntry;
import dlsms.core.model.Outcome;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.Accounts;
import dlsms.service.Call;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.DailyDraw;
import dlsms.wire.v1.DailyDrawEntry;
import dlsms.wire.v1.DailyDrawServiceGrpc;
import dlsms.wire.v1.DeleteDailyDrawEntryRequest;
import dlsms.wire.v1.EnterDailyDrawRequest;
import dlsms.wire.v1.GetDailyDrawRequest;
import dlsms.wire.v1.ListDailyDrawEntriesRequest;
import dlsms.wire.v1.ListDailyDrawEntriesResponse;
import dlsms.wire.v1.ListDailyDrawsRequest;
import dlsms.wire.v1.ListDailyDrawsResponse;
import io.grpc.stub.StreamObserver;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;

/** Implements the gRPC service dlsms.v1.DailyDrawService. */
public final class DailyDrawApi extends DailyDrawServiceGrpc.DailyDrawServiceImplBase {

    private final DailyDraws draws;
    private final Rooms rooms;
    private final Accounts accounts;

    public DailyDrawApi(DailyDraws draws, Rooms rooms, Accounts accounts) {
        this.draws = draws;
        this.rooms = rooms;
        this.accounts = accounts;
    }

    @Override
    public void enterDailyDraw(EnterDailyDrawRequest request, StreamObserver<DailyDrawEntry> to) {
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            SeatCriteria criteria = SeatPreferenceProtos.toCriteria(
                    user, request.getStartTime(), request.getEndTime(), request.getPreferencesList());
            List<DayOfWeek> weekdays = request.getWeekdaysList().stream()
                    .map(DailyDrawApi::parseWeekday)
                    .toList();
            Call call = incoming.callWithInputHash(request);
            Outcome outcome = rooms.invite(
                    call,
                    user,
                    new Rooms.PartyInput(request.getPeople(), request.getGuestsList(), request.getRoomAnswer()),
                    party -> new DrawCommand.EnterDraw(criteria.with(party), weekdays));
            return entry(draws.toEntryView(call, outcome));
        });
    }

    private static DayOfWeek parseWeekday(int number) {
        Inputs.check(Inputs.between("weekdays", number, 1, DayOfWeek.values().length));
        return DayOfWeek.of(number);
    }

    @Override
    public void listDailyDrawEntries(
            ListDailyDrawEntriesRequest request, StreamObserver<ListDailyDrawEntriesResponse> to) {
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            DailyDraws.UserEntries own = draws.listForUser(incoming.read(), user);
            return ListDailyDrawEntriesResponse.newBuilder()
                    .addAllEntries(
                            own.entries().stream().map(DailyDrawApi::entry).toList())
                    .setLosses(own.losses())
                    .build();
        });
    }

    @Override
    public void deleteDailyDrawEntry(DeleteDailyDrawEntryRequest request, StreamObserver<DailyDrawEntry> to) {
        Replies.send(to, incoming -> entry(draws.leave(incoming.call(""), request.getEntryId())));
    }

    @Override
    public void getDailyDraw(GetDailyDrawRequest request, StreamObserver<DailyDraw> to) {
        var place = new Scope(request.getBranch(), request.getArea());
        Replies.send(to, incoming -> {
            LocalDate day = Inputs.date("date", request.getDate());
            return toDrawProto(draws.find(incoming.read(), place, day));
        });
    }

    @Override
    public void listDailyDraws(ListDailyDrawsRequest request, StreamObserver<ListDailyDrawsResponse> to) {
        Replies.send(to, incoming -> {
            List<DailyDraws.Draw> all = draws.listForBranch(incoming.read(), request.getBranch());
            return ListDailyDrawsResponse.newBuilder()
                    .addAllDraws(all.stream().map(DailyDrawApi::toDrawProto).toList())
                    .build();
        });
    }

    public static DailyDrawEntry entry(DailyDraws.EntryView view) {
        DrawEntry entry = view.entry();
        var message = DailyDrawEntry.newBuilder()
                .setExcluded(view.isExcluded())
                .setId(entry.number())
                .setUserId(entry.user().value())
                .setBranch(entry.area().branch())
                .setStartTime(Convert.timestamp(entry.criteria().slot().start()))
                .setEndTime(Convert.timestamp(entry.criteria().slot().end()))
                .setDrawTime(Convert.timestamp(view.drawTime()))
                .setPeople(entry.criteria().party().people())
                .addAllGuests(view.guests())
                .setRoomAnswer(entry.criteria().party().roomAnswer())
                .setStopped(!entry.isActive());
        view.requestedSlot()
                .ifPresent(slot -> message.setRequestedStartTime(Convert.timestamp(slot.start()))
                        .setRequestedEndTime(Convert.timestamp(slot.end())));
        entry.criteria().preferences().forEach(each -> message.addPreferences(SeatPreferenceProtos.of(each)));
        entry.weekdays().forEach(day -> message.addWeekdays(day.getValue()));
        return message.build();
    }

    private static DailyDraw toDrawProto(DailyDraws.Draw draw) {
        var message = DailyDraw.newBuilder()
                .setDate(draw.result().day().toString())
                .setState(DailyDraw.State.valueOf(draw.state().name()))
                .setEntries(draw.waiting() + draw.result().entryCount())
                .setSeats(draw.seats())
                .addAllWinners(draw.result().winners())
                .setWithoutSeat(draw.result().withoutSeat());
        draw.time().map(Convert::timestamp).ifPresent(message::setDrawTime);
        return message.build();
    }
}
