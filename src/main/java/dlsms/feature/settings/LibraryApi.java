package dlsms.feature.settings;

import dlsms.core.codec.NamedFieldCodec;
import dlsms.core.model.LibraryDetail;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PublicNotice;
import dlsms.core.model.state.Revisions;
import dlsms.integration.language.LanguageTags;
import dlsms.service.Call;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.service.grpc.UpdateMasks;
import dlsms.wire.v1.DeleteSeatFeatureRequest;
import dlsms.wire.v1.GetLibraryRequest;
import dlsms.wire.v1.Library;
import dlsms.wire.v1.LibraryServiceGrpc;
import dlsms.wire.v1.ListPublicNoticesRequest;
import dlsms.wire.v1.ListPublicNoticesResponse;
import dlsms.wire.v1.ListSeatFeaturesRequest;
import dlsms.wire.v1.ListSeatFeaturesResponse;
import dlsms.wire.v1.SeatFeature;
import dlsms.wire.v1.SetPublicNoticeRequest;
import dlsms.wire.v1.SetSeatFeatureRequest;
import dlsms.wire.v1.UpdateLibraryRequest;
import io.grpc.stub.StreamObserver;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Implements the gRPC service dlsms.v1.LibraryService. */
public final class LibraryApi extends LibraryServiceGrpc.LibraryServiceImplBase {

    private final Places places;

    public LibraryApi(Places places) {
        this.places = places;
    }

    @Override
    public void getLibrary(GetLibraryRequest request, StreamObserver<Library> to) {
        Replies.send(to, incoming -> {
            PlaceDetails details = places.library(incoming.read());
            return library(details).toBuilder()
                    .setRevision(Revisions.ofPlace(details))
                    .build();
        });
    }

    @Override
    public void updateLibrary(UpdateLibraryRequest request, StreamObserver<Library> to) {
        Replies.send(to, incoming -> {
            PlaceDetails.Change change = toChange(UpdateMasks.apply(request));
            Call call = incoming.call("").withExpectedRevision(request.getExpectedRevision());
            return library(places.changeLibrary(call, change));
        });
    }

    private static PlaceDetails.Change toChange(UpdateLibraryRequest request) {
        return new PlaceDetails.Change(
                request.hasName() ? Optional.of(request.getName()) : Optional.empty(),
                Optional.empty(),
                request.hasContact() ? Optional.of(request.getContact()) : Optional.empty(),
                Optional.empty(),
                NamedFieldCodec.read(LibraryDetail.publicValues(), request),
                Collections.emptySortedMap());
    }

    @Override
    public void listSeatFeatures(ListSeatFeaturesRequest request, StreamObserver<ListSeatFeaturesResponse> to) {
        Replies.send(to, incoming -> toFeatureList(places.library(incoming.read())));
    }

    @Override
    public void setSeatFeature(SetSeatFeatureRequest request, StreamObserver<SeatFeature> to) {
        var translations = new TreeMap<String, String>();
        request.getNamesMap()
                .forEach((tag, name) ->
                        translations.put(LanguageTags.normalize(tag).orElse(tag), name.strip()));
        var names = new OwnFeatures.Names(request.getName().strip(), translations);
        Replies.send(to, incoming -> {
            Call call = incoming.callWithInputHash(request).withExpectedRevision(request.getExpectedRevision());
            return toProto(request.getFeatureId(), places.setSeatFeature(call, request.getFeatureId(), names));
        });
    }

    @Override
    public void deleteSeatFeature(DeleteSeatFeatureRequest request, StreamObserver<ListSeatFeaturesResponse> to) {
        Replies.send(
                to, incoming -> toFeatureList(places.removeSeatFeature(incoming.call(""), request.getFeatureId())));
    }

    @Override
    public void listPublicNotices(ListPublicNoticesRequest request, StreamObserver<ListPublicNoticesResponse> to) {
        Replies.send(
                to,
                incoming -> ListPublicNoticesResponse.newBuilder()
                        .addAllPublicNotices(publicNotices(places.notices(incoming.read())))
                        .build());
    }

    @Override
    public void setPublicNotice(SetPublicNoticeRequest request, StreamObserver<dlsms.wire.v1.PublicNotice> to) {
        String text = request.getText().strip();
        Replies.send(to, incoming -> {
            Call call = incoming.call("");
            PlaceDetails place = text.isEmpty()
                    ? places.removeNotice(call, request.getBranch())
                    : places.setNotice(
                            call,
                            new PublicNotice(
                                    request.getBranch(), text, Convert.instant("end_time", request.getEndTime())));
            return PublicNotice.of(place)
                    .map(LibraryApi::toProto)
                    .orElseGet(() -> dlsms.wire.v1.PublicNotice.newBuilder()
                            .setBranch(place.scope().branch())
                            .build());
        });
    }

    public static List<dlsms.wire.v1.PublicNotice> publicNotices(List<PublicNotice> notices) {
        return notices.stream().map(LibraryApi::toProto).toList();
    }

    private static dlsms.wire.v1.PublicNotice toProto(PublicNotice notice) {
        return dlsms.wire.v1.PublicNotice.newBuilder()
                .setBranch(notice.branch())
                .setText(notice.text())
                .setEndTime(Convert.timestamp(notice.end()))
                .build();
    }

    private static ListSeatFeaturesResponse toFeatureList(PlaceDetails library) {
        return ListSeatFeaturesResponse.newBuilder()
                .addAllSeatFeatures(seatFeatures(library))
                .setRevision(Revisions.ofPlace(library))
                .build();
    }

    public static List<SeatFeature> seatFeatures(PlaceDetails library) {
        return OwnFeatures.of(library).all().entrySet().stream()
                .map(each -> toProto(each.getKey().fieldName(), each.getValue()))
                .toList();
    }

    private static SeatFeature toProto(String id, OwnFeatures.Names names) {
        return SeatFeature.newBuilder()
                .setId(id)
                .setName(names.name())
                .putAllNames(names.translations())
                .build();
    }

    public static Library library(PlaceDetails details) {
        var message = Library.newBuilder().setName(details.name()).setContact(details.contact());
        var publicDetails = new TreeMap<>(details.library());
        publicDetails.keySet().retainAll(List.of(LibraryDetail.publicValues()));
        NamedFieldCodec.write(publicDetails, message);
        return message.build();
    }
}
