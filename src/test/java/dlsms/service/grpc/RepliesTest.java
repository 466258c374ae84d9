package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.net.gate.CallerAddress;
import dlsms.service.Call;
import dlsms.service.CallGuard;
import dlsms.service.CallOrigin;
import dlsms.service.RequestOptions;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests on which thread a list is converted to a response message. */
class RepliesTest {

    /** Virtual threads aren't preempted, so a long conversion would hold up other calls. */
    @ParameterizedTest
    @ValueSource(ints = {200, 201})
    void onlyShortListsAreConvertedOnAVirtualThread(int length) throws Exception {
        var observer = new CapturingObserver();
        Context.current()
                .withValue(CallContext.KEY, incoming())
                .run(() -> Replies.sendList(
                        observer, _ -> Collections.nCopies(length, "seat"), _ -> Thread.currentThread()));

        Thread madeBy = observer.message.get(20, TimeUnit.SECONDS);
        assertThat(madeBy.isVirtual()).isEqualTo(length <= 200);
        assertThat(madeBy).isNotEqualTo(Thread.currentThread());
    }

    private static CallContext incoming() {
        return new CallContext(
                null,
                new CallGuard.Admitted(
                        new Actor(new UserId(1), Role.STUDENT, "alice"),
                        new RequestOptions("", Call.Freshness.LINEARIZABLE),
                        () -> false,
                        ""),
                new CallOrigin(CallerAddress.UNKNOWN, Optional.empty(), Optional.empty()),
                Deadline.after(20, TimeUnit.SECONDS),
                Context.current());
    }

    /** A response observer that captures one message. */
    private static final class CapturingObserver extends ServerCallStreamObserver<Thread> {

        final CompletableFuture<Thread> message = new CompletableFuture<>();

        @Override
        public void onNext(Thread value) {
            message.complete(value);
        }

        @Override
        public void onError(Throwable error) {
            message.completeExceptionally(error);
        }

        @Override
        public void onCompleted() {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable onCancel) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setOnReadyHandler(Runnable onReady) {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoInboundFlowControl() {}
    }
}
