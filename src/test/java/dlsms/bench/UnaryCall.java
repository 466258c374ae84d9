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
 * @param classifier classifies a successful response
 */
record UnaryCall<Q, A>(MethodDescriptor<Q, A> method, Metadata headers, Function<? super A, Answer> classifier) {
    private static final int DEADLINE_SECONDS = 10;

    // Request two messages, so that an erroneous second response is detected.
    private static final int RESPONSES_REQUESTED = 2;

    void send(Channel channel, Q request, AnswerCallback reply) {
        send(channel, request, classifier, reply);
    }

    /** Sends a call whose response is classified by {@code itsJudge}. */
    void send(Channel channel, Q request, Function<? super A, Answer> itsJudge, AnswerCallback reply) {
        var call = channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS));
        var own = new Metadata();
        own.merge(headers);
        call.start(new Listener<>(itsJudge, reply), own);
        call.request(RESPONSES_REQUESTED);
        call.sendMessage(request);
        call.halfClose();
    }

    private static final class Listener<A> extends ClientCall.Listener<A> {
        private final Function<? super A, Answer> classifier;
        private final AnswerCallback reply;
        private Answer answer = Answer.DONE;

        private Listener(Function<? super A, Answer> judge, AnswerCallback reply) {
            this.classifier = judge;
            this.reply = reply;
        }

        @Override
        public void onMessage(A message) {
            answer = classifier.apply(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            reply.onAnswer(status.isOk() ? answer : Answer.of(status, trailers));
        }
    }
}
