package dlsms.feature.seats;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Revisions;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.feature.notices.NoticeFeed;
import dlsms.feature.settings.ChangePreviewProtos;
import dlsms.feature.settings.Places;
import dlsms.service.Call;
import dlsms.service.Inputs;
import dlsms.service.SearchText;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.IdentityCache;
import dlsms.service.grpc.Page;
import dlsms.service.grpc.Replies;
import dlsms.service.grpc.UpdateMasks;
import dlsms.wire.v1.Area;
import dlsms.wire.v1.Availability;
import dlsms.wire.v1.Branch;
import dlsms.wire.v1.ChangePreview;
import dlsms.wire.v1.CreateSeatRequest;
import dlsms.wire.v1.EndSeatReportRequest;
import dlsms.wire.v1.GetAvailabilityRequest;
import dlsms.wire.v1.GetRoomTimesRequest;
import dlsms.wire.v1.GetSeatLabelRequest;
import dlsms.wire.v1.GetSeatReportRequest;
import dlsms.wire.v1.GetSeatRequest;
import dlsms.wire.v1.ListAreasRequest;
import dlsms.wire.v1.ListAreasResponse;
import dlsms.wire.v1.ListBranchesRequest;
import dlsms.wire.v1.ListBranchesResponse;
import dlsms.wire.v1.ListSeatsRequest;
import dlsms.wire.v1.ListSeatsResponse;
import dlsms.wire.v1.RoomTimes;
import dlsms.wire.v1.Seat;
import dlsms.wire.v1.SeatLabel;
import dlsms.wire.v1.SeatReport;
import dlsms.wire.v1.SeatServiceGrpc;
import dlsms.wire.v1.SeatsChange;
import dlsms.wire.v1.UpdateAreaRequest;
import dlsms.wire.v1.UpdateBranchRequest;
import dlsms.wire.v1.UpdateSeatRequest;
import dlsms.wire.v1.WatchSeatsRequest;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Implements the gRPC service dlsms.v1.SeatService. */
public final class SeatApi extends SeatServiceGrpc.SeatServiceImplBase {

    /** The default and maximum number of seats on one page. */
    private static final int PAGE_SIZE_MAX = 5_000;

    private static final String ALL_BRANCHES = "-";
    private static final int CACHED_RESPONSES_MAX = 16;

    private final Seats seats;
    private final Places places;
    private final SeatFeed feed;
    private final NoticeFeed notices;
    private final PublicRoomTimes roomTimes;
    private final Set<MessageChannel> messageChannels;
    private final IdentityCache<PublicRoomTimes.Library, RoomTimes> roomTimesCache =
            new IdentityCache<>(CACHED_RESPONSES_MAX, RoomTimesProtos::toProto);
    private final IdentityCache<List<Seats.SeatView>, ListSeatsResponse> listResponseCache =
            new IdentityCache<>(CACHED_RESPONSES_MAX, SeatApi::toListResponse);
    private final IdentityCache<SeatFeed.Change, SeatsChange> changeProtoCache =
            new IdentityCache<>(CACHED_RESPONSES_MAX, SeatApi::toProto);

    public SeatApi(
            Seats seats,
            Places places,
            SeatFeed feed,
            NoticeFeed notices,
            PublicRoomTimes roomTimes,
            Set<MessageChannel> messageChannels) {
        this.seats = seats;
        this.places = places;
        this.feed = feed;
        this.notices = notices;
        this.roomTimes = roomTimes;
        this.messageChannels = messageChannels;
    }

    @Override
    public void listBranches(ListBranchesRequest request, StreamObserver<ListBranchesResponse> to) {
        Replies.send(
                to,
                incoming -> ListBranchesResponse.newBuilder()
                        .addAllBranches(readBranches(incoming.read()))
                        .build());
    }

    private List<Branch> readBranches(Call call) {
        List<Seats.Branch> found = seats.branches(call);
        Map<Scope, PlaceDetails> details = places.all(call.withLocalRead());
        return found.stream()
                .map(each -> SeatProtos.toBranchProto(each, details))
                .sorted(Comparator.comparing(Branch::getName, SearchText.NATURAL_ORDER))
                .toList();
    }

    @Override
    public void updateBranch(UpdateBranchRequest request, StreamObserver<Branch> to) {
        var scope = new Scope(request.getBranch(), "");
        Replies.send(to, incoming -> {
            PlaceDetails.Change change = SeatChangeProtos.toChange(UpdateMasks.apply(request));
            PlaceDetails savedDetails = places.change(incoming.call(""), scope, change);
            return changedBranch(readBranches(incoming.read()), savedDetails);
        });
    }

    /**
     * Returns the updated branch from {@code found}. A branch whose seats are all retired is missing from that list,
     * and is built from {@code savedDetails} instead.
     */
    private static Branch changedBranch(List<Branch> found, PlaceDetails savedDetails) {
        String id = savedDetails.scope().branch();
        return found.stream()
                .filter(each -> each.getId().equals(id))
                .findFirst()
                .orElseGet(() -> SeatProtos.toBranchProto(
                        new Seats.Branch(id, 0, 0, 0), Map.of(savedDetails.scope(), savedDetails)));
    }

    @Override
    public void listAreas(ListAreasRequest request, StreamObserver<ListAreasResponse> to) {
        Replies.send(
                to,
                incoming -> ListAreasResponse.newBuilder()
                        .addAllAreas(buildAreas(incoming.read(), request.getBranch()))
                        .build());
    }

    private List<Area> buildAreas(Call call, String branch) {
        Map<Scope, Integer> seatCounts = seats.countByArea(call, branch);
        Map<Scope, PlaceDetails> details = places.all(call.withLocalRead());
        return seatCounts.entrySet().stream()
                .map(each -> SeatProtos.area(each.getKey(), each.getValue(), details).toBuilder()
                        .setRevision(Revisions.ofPlace(Optional.ofNullable(details.get(each.getKey()))))
                        .build())
                .sorted(Comparator.comparing(Area::getName, SearchText.NATURAL_ORDER))
                .toList();
    }

    @Override
    public void updateArea(UpdateAreaRequest request, StreamObserver<Area> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(to, incoming -> {
            PlaceDetails.Change change = SeatChangeProtos.toChange(UpdateMasks.apply(request));
            Call call = incoming.call("").withExpectedRevision(request.getExpectedRevision());
            PlaceDetails savedDetails = places.change(call, scope, change);
            Scope area = savedDetails.scope();
            return buildAreas(incoming.read(), area.branch()).stream()
                    .filter(each -> each.getId().equals(area.area()))
                    .findFirst()
                    .orElseGet(() -> SeatProtos.area(area, 0, Map.of(area, savedDetails)));
        });
    }

    @Override
    public void listSeats(ListSeatsRequest request, StreamObserver<ListSeatsResponse> to) {
        Replies.sendList(to, incoming -> findSeats(incoming.read(), request), found -> {
            Page page = parsePage(request);
            return found.size() <= page.size() ? listResponseCache.get(found) : toPageResponse(page, found);
        });
    }

    /** Returns the seats of the page, and one more if another page follows. */
    private List<Seats.SeatView> findSeats(Call call, ListSeatsRequest request) {
        Page page = parsePage(request);
        var range = new Seats.Range(page.afterNumber(), page.size() + 1);
        Seats.Filter filter = parseFilter(request);
        List<Seats.SeatView> found =
                seats.findWithTimes(call, filter, Convert.window(request.getStartTime(), request.getEndTime()), range);
        if (found.isEmpty() && !filter.branch().isEmpty()) {
            seats.findBranch(call, filter.branch()); // refuses an unknown branch
        }
        return found;
    }

    private static Page parsePage(ListSeatsRequest request) {
        return Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_MAX, PAGE_SIZE_MAX);
    }

    private static ListSeatsResponse toPageResponse(Page page, List<Seats.SeatView> found) {
        return toListResponse(page.of(found)).toBuilder()
                .setNextPageToken(page.nextToken(found, view -> view.seat().id()))
                .build();
    }

    private static ListSeatsResponse toListResponse(List<Seats.SeatView> seats) {
        return ListSeatsResponse.newBuilder()
                .addAllSeats(SeatProtos.toSeatProtos(seats))
                .build();
    }

    private static Seats.Filter parseFilter(ListSeatsRequest request) {
        List<String> features = request.getFeaturesList();
        validateFeatures(features);
        return new Seats.Filter(
                request.getBranch().equals(ALL_BRANCHES) ? "" : request.getBranch(),
                request.getArea(),
                featureFilter(features, SeatProtos.POWER),
                featureFilter(features, SeatProtos.MONITOR),
                request.getAvailableOnly(),
                SeatFeature.allOf(features),
                request.getRetired());
    }

    private static Optional<Boolean> featureFilter(List<String> features, String feature) {
        return features.contains(feature) ? Optional.of(true) : Optional.empty();
    }

    private static void validateFeatures(List<String> features) {
        for (String feature : features) {
            if (!SeatFeature.isWellFormed(feature)) {
                throw Inputs.badValue(
                        "features", "no seat has '" + feature + "': features are " + SeatFeature.VALID_IDS_TEXT);
            }
        }
    }

    @Override
    public void getSeat(GetSeatRequest request, StreamObserver<Seat> to) {
        Replies.send(
                to, incoming -> SeatProtos.toSeatProto(seats.get(incoming.read(), new SeatId(request.getSeatId()))));
    }

    @Override
    public void getSeatLabel(GetSeatLabelRequest request, StreamObserver<SeatLabel> to) {
        Replies.send(
                to,
                incoming -> SeatLabel.newBuilder()
                        .setLabel(seats.label(incoming.read(), new SeatId(request.getSeatId())))
                        .build());
    }

    @Override
    public void getRoomTimes(GetRoomTimesRequest request, StreamObserver<RoomTimes> to) {
        Replies.sendSized(
                to,
                incoming -> roomTimes.current(incoming.read()),
                PublicRoomTimes.Library::roomCount,
                roomTimesCache::get);
    }

    @Override
    public void getAvailability(GetAvailabilityRequest request, StreamObserver<Availability> to) {
        Replies.send(to, incoming -> {
            Slot window = Convert.toOrderedSlot(request.getStartTime(), request.getEndTime());
            return SeatProtos.toAvailabilityProto(
                    seats.windowAvailability(incoming.read(), new SeatId(request.getSeatId()), window));
        });
    }

    @Override
    public void createSeat(CreateSeatRequest request, StreamObserver<Seat> to) {
        List<String> features = request.getFeaturesList();
        var command = new LibraryCommand.AddSeat(
                request.getBranch(),
                request.getArea(),
                features.contains(SeatProtos.POWER),
                features.contains(SeatProtos.MONITOR),
                request.getClosed());
        Replies.send(to, incoming -> {
            validateFeatures(features);
            return SeatProtos.toSeatProto(
                    seats.add(incoming.call(""), command, SeatChangeProtos.additionalAttributes(request)));
        });
    }

    @Override
    public void updateSeat(UpdateSeatRequest request, StreamObserver<Seat> to) {
        Replies.send(to, incoming -> {
            LibraryCommand.ChangeSeat command = toCommand(request, LibraryCommand.WhenReserved.REFUSE);
            return SeatProtos.toSeatProto(seats.change(incoming.call("").withReason(request.getReason()), command));
        });
    }

    @Override
    public void previewSeatUpdate(UpdateSeatRequest request, StreamObserver<ChangePreview> to) {
        Replies.sendSized(
                to,
                incoming -> seats.preview(incoming.read(), toCommand(request, LibraryCommand.WhenReserved.MOVE)),
                preview -> preview.reservations().size(),
                preview -> ChangePreviewProtos.toProto(preview, messageChannels));
    }

    /** @param byDefault what happens to the affected reservations if the request doesn't say */
    private static LibraryCommand.ChangeSeat toCommand(
            UpdateSeatRequest request, LibraryCommand.WhenReserved byDefault) {
        LibraryCommand.WhenReserved unlessMoved =
                request.getCancelReservations() ? LibraryCommand.WhenReserved.CANCEL : byDefault;
        return new LibraryCommand.ChangeSeat(
                new SeatId(request.getSeatId()),
                SeatChangeProtos.toChange(UpdateMasks.apply(request)),
                request.getMoveReservations() ? LibraryCommand.WhenReserved.MOVE : unlessMoved,
                request.getFurtherSeatIdsList().stream().map(SeatId::new).toList());
    }

    @Override
    public void getSeatReport(GetSeatReportRequest request, StreamObserver<SeatReport> to) {
        Replies.send(
                to,
                incoming ->
                        SeatProtos.toStaffReport(seats.getReport(incoming.read(), new SeatId(request.getSeatId()))));
    }

    @Override
    public void endSeatReport(EndSeatReportRequest request, StreamObserver<Seat> to) {
        var command = new LibraryCommand.EndSeatReport(new SeatId(request.getSeatId()), request.getCloseForToday());
        Replies.send(
                to,
                incoming -> SeatProtos.toSeatProto(
                        seats.endReport(incoming.call("").withReason(request.getReason()), command)));
    }

    @Override
    public void previewEndSeatReport(EndSeatReportRequest request, StreamObserver<ChangePreview> to) {
        var command = new LibraryCommand.EndSeatReport(new SeatId(request.getSeatId()), request.getCloseForToday());
        Replies.sendSized(
                to,
                incoming -> seats.preview(incoming.read(), command),
                preview -> preview.reservations().size(),
                preview -> ChangePreviewProtos.toProto(preview, messageChannels));
    }

    @Override
    public void watchSeats(WatchSeatsRequest request, StreamObserver<SeatsChange> to) {
        var watcher = new WatchSeatsApi((ServerCallStreamObserver<SeatsChange>) to, changeProtoCache);
        Replies.startStream(to, incoming -> {
            Call call = incoming.read().withBatchedRead();
            String branch = seats.findBranch(call, request.getBranch());
            watcher.attach(notices.listenFromNow(incoming.actor().user(), watcher));
            watcher.attach(feed.watch(branch, call.basis().index(), request.getAfterIndex(), watcher));
        });
    }

    private static SeatsChange toProto(SeatFeed.Change change) {
        return SeatsChange.newBuilder()
                .setIndex(change.index())
                .setSettingsVersion(change.settingsVersion())
                .setComplete(change.complete())
                .addAllSeats(SeatProtos.toSeatProtos(change.seats()))
                .build();
    }
}
