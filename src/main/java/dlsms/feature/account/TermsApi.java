package dlsms.feature.account;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.state.Revisions;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AcceptTermsRequest;
import dlsms.wire.v1.GetTermsRequest;
import dlsms.wire.v1.SetTermsRequest;
import dlsms.wire.v1.TermsOfUse;
import dlsms.wire.v1.TermsServiceGrpc;
import dlsms.wire.v1.User;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/** Implements the gRPC service dlsms.v1.TermsService. */
public final class TermsApi extends TermsServiceGrpc.TermsServiceImplBase {

    private final Terms terms;

    public TermsApi(Terms terms) {
        this.terms = terms;
    }

    @Override
    public void getTerms(GetTermsRequest request, StreamObserver<TermsOfUse> to) {
        Replies.send(to, incoming -> {
            PlaceDetails library = terms.get(incoming.read());
            return toMessage(dlsms.core.model.TermsOfUse.of(library)).toBuilder()
                    .setRevision(Revisions.ofPlace(library))
                    .build();
        });
    }

    @Override
    public void setTerms(SetTermsRequest request, StreamObserver<TermsOfUse> to) {
        Replies.send(
                to,
                incoming -> toMessage(terms.set(
                        incoming.callWithInputHash(request).withExpectedRevision(request.getExpectedRevision()),
                        request.hasText() ? Optional.of(request.getText()) : Optional.empty(),
                        request.hasUrl() ? Optional.of(request.getUrl()) : Optional.empty(),
                        request.getCorrection(),
                        request.getTranslationsMap())));
    }

    @Override
    public void acceptTerms(AcceptTermsRequest request, StreamObserver<User> to) {
        Replies.send(
                to,
                incoming ->
                        AccountApi.user(terms.accept(incoming.call(""), request.getVersion(), request.getLanguage())));
    }

    private static TermsOfUse toMessage(dlsms.core.model.TermsOfUse terms) {
        return TermsOfUse.newBuilder()
                .setVersion(terms.isRequired() ? terms.version() : 0)
                .setText(terms.text())
                .setUrl(terms.url())
                .putAllTranslations(terms.translations())
                .build();
    }
}
