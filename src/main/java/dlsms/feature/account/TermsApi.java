package dlsms.feature.account;

import dlsms.core.model.state.Revisions;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AcceptTermsRequest;
import dlsms.wire.v1.GetTermsRequest;
import dlsms.wire.v1.SetTermsRequest;
import dlsms.wire.v1.TermsOfUse;
import dlsms.wire.v1.TermsServiceGrpc;
import dlsms.wire.v1.User;
import io.grpc.stub.StreamObserver;

/** Implements the gRPC service dlsms.v1.TermsService. */
public final class TermsApi extends TermsServiceGrpc.TermsServiceImplBase {

    private final Terms terms;

    public TermsApi(Terms terms) {
        this.terms = terms;
    }

    @Override
    public void getTerms(GetTermsRequest request, StreamObserver<TermsOfUse> to) {
        Replies.send(
                to,
                incoming -> terms.get(incoming.read()),
                library -> toMessage(dlsms.core.model.TermsOfUse.of(library)).toBuilder()
                        .setRevision(Revisions.ofPlace(library))
                        .build());
    }

    @Override
    public void setTerms(SetTermsRequest request, StreamObserver<TermsOfUse> to) {
        Replies.send(
                to,
                incoming -> terms.set(
                        incoming.call("").withExpectedRevision(request.getExpectedRevision()),
                        request.getText(),
                        request.getUrl(),
                        request.getCorrection(),
                        request.getTranslationsMap()),
                TermsApi::toMessage);
    }

    @Override
    public void acceptTerms(AcceptTermsRequest request, StreamObserver<User> to) {
        Replies.send(
                to,
                incoming -> terms.accept(incoming.call(""), request.getVersion(), request.getLanguage()),
                AccountApi::user);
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
