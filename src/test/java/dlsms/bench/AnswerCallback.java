package dlsms.bench;

import java.util.OptionalInt;
import java.util.function.Consumer;

/** A callback for the result of a call. It is called once, on any thread, and must not block. */
interface AnswerCallback {
    void onAnswer(Answer answer);

    /** Returns the number of the calling client, which pins it to one connection; if empty, connections rotate. */
    default OptionalInt client() {
        return OptionalInt.empty();
    }

    /** Returns a reply for the same client that calls {@code told} instead. */
    default AnswerCallback withHandler(Consumer<Answer> told) {
        OptionalInt client = client();
        return new AnswerCallback() {
            @Override
            public void onAnswer(Answer answer) {
                told.accept(answer);
            }

            @Override
            public OptionalInt client() {
                return client;
            }
        };
    }
}
