package dlsms.feature.seats;

import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.TypedText;
import dlsms.feature.notices.NoticeFeed;
import dlsms.feature.settings.Places;
import dlsms.feature.settings.PreviewMessages;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.PlainText;
import dlsms.service.Result;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.IdentityCache;
import dlsms.service.grpc.Masks;
import dlsms.service.grpc.Page;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.Area;
import dlsms.wire.v1.Availability;
import dlsms.wire.v1.Branch;
import dlsms.wire.v1.ChangePreview;
import dlsms.wire.v1.CreateSeatRequest;
import dlsms.wire.v1.EndSeatReportRequest;
import dlsms.wire.v1.GetAvailabilityRequest;
import dlsms.wire.v1.GetSeatLabelRequest;
import dlsms.wire.v1.GetSeatRequest;
import dlsms.wire.v1.ListAreasRequest;
import dlsms.wire.v1.ListAreasResponse;
import dlsms.wire.v1.ListBranchesRequest;
import dlsms.wire.v1.ListBranchesResponse;
import dlsms.wire.v1.ListSeatsRequest;
import dlsms.wire.v1.ListSeatsResponse;
import dlsms.wire.v1.Seat;
import dlsms.wire.v1.SeatLabel;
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
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Implements the gRPC service dlsms.v1.SeatService. */
public final class SeatApi extends SeatServiceGrpc.SeatServiceImplBase {

    /** The default and maximum number of seats on one page. */
    private static final int PAGE_MAX = 5_000;

    private static final String ALL_BRANCHES = "-";
    private static final List<String> FEATURES = Stream.concat(
                    Stream.of(SeatMessages.POWER, SeatMessages.MONITOR),
                    Stream.of(SeatFeature.values()).map(SeatFeature::field))
            .toList();
    private static final int CACHED_MAX = 16;

    private final Seats seats;
    private final Places places;
    private final SeatFeed feed;
    private final NoticeFeed notices;
    private final IdentityCache<List<Seats.SeatView>, ListSeatsResponse> lists =
            new IdentityCache<>(CACHED_MAX, SeatApi::list);
    private final IdentityCache<List<Seats.SeatView>, Map<Scope, Long>> areaSizes =
            new IdentityCache<>(CACHED_MAX, SeatApi::countByArea);
    private final IdentityCache<SeatFeed.Change, SeatsChange> changes =
            new IdentityCache<>(CACHED_MAX, SeatApi::change);

    public SeatApi(Seats seats, Places places, SeatFeed feed, NoticeFeed notices) {
        this.seats = seats;
        this.places = places;
        this.feed = feed;
        this.notices = notices;
    }

    @Override
    public void listBranches(ListBranchesRequest request, StreamObserver<ListBranchesResponse> to) {
        Replies.send(
                to,
                incoming -> branches(incoming.read()),
                all -> ListBranchesResponse.newBuilder().addAllBranches(all).build());
    }

    private CompletableFuture<Result<List<Branch>>> branches(Call call) {
        return seats.branches(call)
                .thenCompose(result -> result.then(found -> places.all(call.here(result.index()))
                        .thenApply(known -> known.map(details -> found.stream()
                                .map(each -> SeatMessages.branch(each, details))
                                .sorted(Comparator.comparing(Branch::getName, PlainText.ORDER))
                                .toList()))));
    }

    @Override
    public void updateBranch(UpdateBranchRequest request, StreamObserver<Branch> to) {
        var scope = new Scope(request.getBranch(), "");
        Replies.send(
                to,
                incoming -> Masks.applied(request)
                        .then(changed -> places.change(incoming.call(""), scope, ChangeMessages.change(changed)))
                        .thenCompose(result -> result.thenShow(set ->
                                branches(incoming.read()).thenApply(all -> all.map(found -> changed(found, set))))),
                branch -> branch);
    }

    /**
     * Finds the changed branch in the list, or builds it if absent (branches with only retired seats are not listed).
     */
    private static Branch changed(List<Branch> found, PlaceDetails set) {
        String id = set.scope().branch();
        return found.stream()
                .filter(each -> each.getId().equals(id))
                .findFirst()
                .orElseGet(() -> SeatMessages.branch(new Seats.Branch(id, 0, 0, 0), Map.of(set.scope(), set)));
    }

    @Override
    public void listAreas(ListAreasRequest request, StreamObserver<ListAreasResponse> to) {
        Replies.send(
                to,
                incoming -> areas(incoming.read(), request.getBranch()),
                all -> ListAreasResponse.newBuilder().addAllAreas(all).build());
    }

    private CompletableFuture<Result<List<Area>>> areas(Call call, String branch) {
        var filter = new Seats.Filter(branch, "", Optional.empty(), Optional.empty(), false, List.of(), false);
        return known(call, branch, seats.timed(call, filter, Optional.empty()))
                .thenCompose(result -> result.then(found -> places.all(call.here(result.index()))
                        .thenApply(known -> known.map(details -> areas(found, details)))));
    }

    private static Map<Scope, Long> countByArea(List<Seats.SeatView> seats) {
        return seats.stream()
                .collect(Collectors.groupingBy(view -> Scope.of(view.seat()), TreeMap::new, Collectors.counting()));
    }

    private List<Area> areas(List<Seats.SeatView> found, Map<Scope, PlaceDetails> details) {
        return areaSizes.of(found).entrySet().stream()
                .map(each -> SeatMessages.area(each.getKey(), each.getValue(), details))
                .sorted(Comparator.comparing(Area::getName, PlainText.ORDER))
                .toList();
    }

    @Override
    public void updateArea(UpdateAreaRequest request, StreamObserver<Area> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        Replies.send(
                to,
                incoming -> Masks.applied(request)
                        .then(changed -> places.change(incoming.call(""), scope, ChangeMessages.change(changed)))
                        .thenCompose(result -> result.thenShow(set -> areas(incoming.read(), request.getBranch())
                                .thenApply(all -> all.map(found -> found.stream()
                                        .filter(each ->
                                                each.getId().equals(set.scope().area()))
                                        .findFirst()
                                        .orElseGet(
                                                () -> SeatMessages.area(set.scope(), 0, Map.of(set.scope(), set))))))),
                area -> area);
    }

    @Override
    public void listSeats(ListSeatsRequest request, StreamObserver<ListSeatsResponse> to) {
        Replies.sendList(to, incoming -> find(incoming.read(), request), found -> {
            boolean whole = request.getPageToken().isEmpty() && request.getPageSize() == 0 && found.size() <= PAGE_MAX;
            return whole ? lists.of(found) : page(request, found);
        });
    }

    private CompletableFuture<Result<List<Seats.SeatView>>> find(Call call, ListSeatsRequest request) {
        return page(request)
                .flatMap(page -> page.afterNumber())
                .flatMap(after -> filter(request))
                .then(filter -> Convert.window(request.getStartTime(), request.getEndTime())
                        .then(window -> known(call, filter.branch(), seats.timed(call, filter, window))));
    }

    // Turns an empty list of seats into a refusal if the branch does not exist.
    private CompletableFuture<Result<List<Seats.SeatView>>> known(
            Call call, String branch, CompletableFuture<Result<List<Seats.SeatView>>> seatsFound) {
        return seatsFound.thenCompose(found -> found.then(list -> list.isEmpty() && !branch.isEmpty()
                ? known(call, branch).thenApply(name -> name.flatMap(any -> found))
                : seatsFound));
    }

    private static Optional<String> stored(List<Seats.Branch> branches, String typed) {
        for (Seats.Branch branch : branches) {
            if (branch.name().equals(typed)) {
                return Optional.of(typed);
            }
        }
        return branches.stream()
                .map(Seats.Branch::name)
                .filter(name -> TypedText.same(name, typed))
                .findFirst();
    }

    private static Result<Page> page(ListSeatsRequest request) {
        return Page.of(request.getPageSize(), request.getPageToken(), PAGE_MAX, PAGE_MAX);
    }

    // Returns the requested page of the seats. The page size and token were validated before the search.
    private static ListSeatsResponse page(ListSeatsRequest request, List<Seats.SeatView> found) {
        if (!(page(request) instanceof Result.Ok<Page>(Page page, var ignored)
                && page.afterNumber() instanceof Result.Ok<Integer>(Integer after, var alsoIgnored))) {
            throw new IllegalStateException("no page: " + request.getPageToken());
        }
        List<Seats.SeatView> rest =
                found.stream().filter(view -> view.seat().id().value() > after).toList();
        return list(page.of(rest)).toBuilder()
                .setNextPageToken(page.next(rest, view -> view.seat().id()))
                .build();
    }

    private static ListSeatsResponse list(List<Seats.SeatView> seats) {
        var response = ListSeatsResponse.newBuilder();
        seats.forEach(view -> response.addSeats(SeatMessages.seat(view)));
        return response.build();
    }

    private static Result<Seats.Filter> filter(ListSeatsRequest request) {
        List<String> features = request.getFeaturesList();
        return features(features)
                .map(valid -> new Seats.Filter(
                        request.getBranch().equals(ALL_BRANCHES) ? "" : request.getBranch(),
                        request.getArea(),
                        wanted(features, SeatMessages.POWER),
                        wanted(features, SeatMessages.MONITOR),
                        request.getAvailableOnly(),
                        features.stream()
                                .flatMap(name -> SeatFeature.of(name).stream())
                                .toList(),
                        request.getRetired()));
    }

    private static Optional<Boolean> wanted(List<String> features, String feature) {
        return features.contains(feature) ? Optional.of(true) : Optional.empty();
    }

    private static Result<List<String>> features(List<String> features) {
        return features.stream()
                .filter(feature -> !FEATURES.contains(feature))
                .findFirst()
                .map(SeatApi::unknownFeature)
                .orElseGet(() -> Result.ok(features));
    }

    private static Result<List<String>> unknownFeature(String feature) {
        return Result.failed(Failure.Invalid.of(
                Failure.Flaw.BAD_VALUE,
                "features",
                "no seat has '" + feature + "': features are " + String.join(", ", FEATURES)));
    }

    @Override
    public void getSeat(GetSeatRequest request, StreamObserver<Seat> to) {
        Replies.send(to, incoming -> seats.get(incoming.read(), new SeatId(request.getSeatId())), SeatMessages::seat);
    }

    @Override
    public void getSeatLabel(GetSeatLabelRequest request, StreamObserver<SeatLabel> to) {
        Replies.send(
                to,
                incoming -> seats.label(new SeatId(request.getSeatId())),
                label -> SeatLabel.newBuilder().setLabel(label).build());
    }

    @Override
    public void getAvailability(GetAvailabilityRequest request, StreamObserver<Availability> to) {
        Result<Slot> window = Convert.ordered(request.getStartTime(), request.getEndTime());
        Replies.send(
                to,
                incoming -> window.then(slot -> seats.plan(incoming.read(), new SeatId(request.getSeatId()), slot)),
                SeatMessages::availability);
    }

    @Override
    public void createSeat(CreateSeatRequest request, StreamObserver<Seat> to) {
        List<String> features = request.getFeaturesList();
        var command = new SeatCommand.AddSeat(
                request.getBranch(),
                request.getArea(),
                features.contains(SeatMessages.POWER),
                features.contains(SeatMessages.MONITOR),
                request.getClosed());
        Replies.send(
                to,
                incoming -> features(features)
                        .then(valid -> seats.add(incoming.call(""), command, ChangeMessages.details(request))),
                SeatMessages::seat);
    }

    @Override
    public void updateSeat(UpdateSeatRequest request, StreamObserver<Seat> to) {
        SeatCommand.WhenReserved cancelled =
                request.getCancelReservations() ? SeatCommand.WhenReserved.CANCEL : SeatCommand.WhenReserved.REFUSE;
        SeatCommand.WhenReserved reserved = request.getMoveReservations() ? SeatCommand.WhenReserved.MOVE : cancelled;
        Replies.send(
                to,
                incoming -> Masks.applied(request)
                        .flatMap(ChangeMessages::change)
                        .then(change -> seats.change(
                                incoming.call("").because(request.getReason()),
                                new SeatId(request.getSeatId()),
                                change,
                                reserved)),
                SeatMessages::seat);
    }

    @Override
    public void previewSeatUpdate(UpdateSeatRequest request, StreamObserver<ChangePreview> to) {
        Replies.send(
                to,
                incoming -> Masks.applied(request)
                        .flatMap(ChangeMessages::change)
                        .then(change -> seats.preview(
                                incoming.read(),
                                new SeatId(request.getSeatId()),
                                change,
                                request.getMoveReservations())),
                PreviewMessages::message);
    }

    @Override
    public void endSeatReport(EndSeatReportRequest request, StreamObserver<Seat> to) {
        var command = new SeatCommand.EndSeatReport(new SeatId(request.getSeatId()), request.getCloseForToday());
        Replies.send(
                to,
                incoming -> seats.endReport(incoming.call("").because(request.getReason()), command),
                SeatMessages::seat);
    }

    @Override
    public void watchSeats(WatchSeatsRequest request, StreamObserver<SeatsChange> to) {
        var watcher = new WatchSeatsApi((ServerCallStreamObserver<SeatsChange>) to, changes);
        Replies.begin(
                to,
                incoming -> known(incoming.read(), request.getBranch())
                        .thenCompose(result -> result.then(
                                branch -> notices.listenFromNow(incoming.actor().user(), watcher)
                                        .thenApply(watcher::by)
                                        .thenCompose(any ->
                                                feed.watch(branch, result.index(), request.getAfterIndex(), watcher))
                                        .thenApply(watch -> Result.ok(watcher.by(watch))))));
    }

    /** Returns the stored name of a branch that has seats. */
    private CompletableFuture<Result<String>> known(Call call, String typed) {
        return seats.branches(call)
                .thenApply(all -> all.flatMap(branches -> Result.of(stored(branches, typed), Refusal.BRANCH_UNKNOWN)));
    }

    private static SeatsChange change(SeatFeed.Change change) {
        return SeatsChange.newBuilder()
                .setIndex(change.index())
                .setComplete(change.complete())
                .addAllSeats(change.seats().stream().map(SeatMessages::seat).toList())
                .build();
    }
}
