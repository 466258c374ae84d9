package dlsms.feature.account;

import dlsms.core.seat.LibraryDetail;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.TermsOfUse;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads, sets and accepts the terms of use. Thread-safe. */
public final class Terms {

    private final Gateway gateway;

    public Terms(Gateway gateway) {
        this.gateway = gateway;
    }

    CompletableFuture<Result<TermsOfUse>> get(Call call) {
        return gateway.read(call, SeatState::terms);
    }

    CompletableFuture<Result<TermsOfUse>> set(Call call, String text, String url, boolean correction) {
        var command = new PrivacyCommand.SetTerms(text.replace("\r\n", "\n").strip(), url.strip(), correction);
        return Inputs.check(
                        validate(LibraryDetail.TERMS_TEXT, "text", command.text()),
                        validate(LibraryDetail.TERMS_URL, "url", command.url()))
                .then(valid -> gateway.change(call, command, PlaceDetails.class))
                .thenApply(result -> result.map(TermsOfUse::of));
    }

    private static Optional<Failure> validate(LibraryDetail detail, String field, String value) {
        return detail.problem(value)
                .map(problem ->
                        Failure.Invalid.of(Failure.Flaw.BAD_VALUE, field, problem.replace(detail.field(), field)));
    }

    CompletableFuture<Result<User>> accept(Call call, int version) {
        return gateway.change(call, new PrivacyCommand.AcceptTerms(version), User.class);
    }
}
