package dlsms.bench;

import java.util.OptionalInt;
import java.util.function.Consumer;

/** A callback for the result of a call. It is called once, on any thread, and must not block. */
interface Reply {
    void answered(Answer answer);

    /** Returns the number of the calling client, which pins it to one connection; if empty, connections rotate. */
    default OptionalInt client() {
        return OptionalInt.empty();
    }

    /** Returns a reply for the same client that calls {@code told} instead. */
    default Reply instead(Consumer<Answer> told) {
        OptionalInt client = client();
        return new Reply() {
            @Override
            public void answered(Answer answer) {
                told.accept(answer);
            }

            @Override
            public OptionalInt client() {
                return client;
            }
        };
    }
}
