package dlsms.bench;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A unary gRPC call with minimal overhead, because the load generator shares the CPU with the servers. Thread-safe.
 *
 * @param headers the headers sent with each call
 * @param judge classifies a successful response
 */
record UnaryCall<Q, A>(MethodDescriptor<Q, A> method, Metadata headers, Function<? super A, Answer> judge) {
    private static final int DEADLINE_SECONDS = 10;

    // Request two messages, so that an erroneous second response is detected.
    private static final int ANSWERS_ASKED = 2;

    void send(Channel channel, Q request, Reply reply) {
        send(channel, request, judge, reply);
    }

    /** Sends a call whose response is classified by {@code itsJudge}. */
    void send(Channel channel, Q request, Function<? super A, Answer> itsJudge, Reply reply) {
        var call = channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS));
        var own = new Metadata();
        own.merge(headers);
        call.start(new Listener<>(itsJudge, reply), own);
        call.request(ANSWERS_ASKED);
        call.sendMessage(request);
        call.halfClose();
    }

    private static final class Listener<A> extends ClientCall.Listener<A> {
        private final Function<? super A, Answer> judge;
        private final Reply reply;
        private Answer answer = Answer.DONE;

        private Listener(Function<? super A, Answer> judge, Reply reply) {
            this.judge = judge;
            this.reply = reply;
        }

        @Override
        public void onMessage(A message) {
            answer = judge.apply(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            reply.answered(status.isOk() ? answer : Answer.of(status, trailers));
        }
    }
}
