package dlsms.service;

import dlsms.core.model.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The result of a use case, and the state on which it is based. */
public sealed interface Result<T> {

    Basis basis();

    record Ok<T>(T value, Basis basis) implements Result<T> {

        public Ok(T value, long index) {
            this(value, new Basis(index, false));
        }
    }

    record Failed<T>(Failure failure, Basis basis) implements Result<T> {

        public Failed(Failure failure, long index) {
            this(failure, new Basis(index, false));
        }
    }

    /**
     * Identifies the state on which a result is based.
     *
     * @param index the log index of the write, or the index at which the read was served; 0 if there is none
     * @param replayed true if this is the stored result of an earlier identical request; the state may have changed
     *     since
     */
    record Basis(long index, boolean replayed) {

        private static final Basis NONE = new Basis(0, false);
    }

    default long index() {
        return basis().index();
    }

    /** Returns whether the call has failed for a reason other than getting no answer from the cluster. */
    default boolean isRefusal() {
        return this instanceof Failed<T>(Failure failure, Basis ignored)
                && !(failure instanceof Failure.Unavailable || failure instanceof Failure.NoMajority);
    }

    static <T> Result<T> ok(T value) {
        return new Ok<>(value, Basis.NONE);
    }

    static <T> Result<T> failed(Failure failure) {
        return new Failed<>(failure, Basis.NONE);
    }

    /** Returns the value if it is present, otherwise the given refusal. */
    static <T> Result<T> of(Optional<T> optionalValue, Refusal refusal) {
        return optionalValue.map(Result::ok).orElseGet(() -> failed(new Failure.Rejected(refusal.rejected())));
    }

    default <U> Result<U> map(Function<? super T, ? extends U> mapper) {
        return switch (this) {
            case Ok<T>(T value, Basis basis) -> new Ok<>(mapper.apply(value), basis);
            case Failed<T>(Failure failure, Basis basis) -> new Failed<>(failure, basis);
        };
    }

    /** Applies {@code mapper} to a successful value, keeping this result's basis. */
    default <U> Result<U> flatMap(Function<? super T, Result<U>> mapper) {
        return switch (this) {
            case Ok<T>(T value, Basis basis) ->
                switch (mapper.apply(value)) {
                    case Ok<U>(U mappedValue, Basis ignored) -> new Ok<>(mappedValue, basis);
                    case Failed<U>(Failure failure, Basis ignored) -> new Failed<>(failure, basis);
                };
            case Failed<T>(Failure failure, Basis basis) -> new Failed<>(failure, basis);
        };
    }

    /** Applies {@code mapper} to each value. Returns all results, or the first failure. */
    static <T, U> Result<List<U>> mapAll(List<T> values, Function<? super T, Result<U>> mapper) {
        var mappedValue = new ArrayList<U>(values.size());
        for (T value : values) {
            switch (mapper.apply(value)) {
                case Ok<U>(U result, Basis ignored) -> mappedValue.add(result);
                case Failed<U>(Failure failure, Basis basis) -> {
                    return new Failed<>(failure, basis);
                }
            }
        }
        return ok(mappedValue);
    }

    /** Continues with {@code nextStep} if this result is a success. */
    default <U> CompletableFuture<Result<U>> then(Function<? super T, CompletableFuture<Result<U>>> nextStep) {
        return switch (this) {
            case Ok<T>(T value, Basis ignored) -> nextStep.apply(value);
            case Failed<T>(Failure failure, Basis basis) ->
                CompletableFuture.completedFuture(new Failed<>(failure, basis));
        };
    }

    /**
     * Continues a successful write with {@code nextStep}, which reads the data for the response. If the cluster can't
     * serve that read, the failure is OUTCOME_UNKNOWN, so that the caller doesn't conclude that the write failed.
     */
    default <U> CompletableFuture<Result<U>> thenRead(Function<? super T, CompletableFuture<Result<U>>> nextStep) {
        return this instanceof Ok<T>(T value, Basis ignored)
                ? nextStep.apply(value).thenApply(readResult -> asWriteResult(readResult, basis().replayed()))
                : then(nextStep);
    }

    private static <U> Result<U> asWriteResult(Result<U> readResult, boolean replayed) {
        var basis = new Basis(readResult.index(), replayed);
        return switch (readResult) {
            case Ok<U>(U value, Basis ignored) -> new Ok<>(value, basis);
            case Failed<U>(Failure.Rejected rejection, Basis ignored) -> new Failed<>(rejection, basis);
            case Failed<U> ignored ->
                new Failed<>(
                        new Failure.Unavailable(
                                Failure.Reason.OUTCOME_UNKNOWN, "it was written, but can't be shown yet: ask again"),
                        basis);
        };
    }
}
