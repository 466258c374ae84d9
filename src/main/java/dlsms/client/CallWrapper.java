package dlsms.client;

import java.util.function.Supplier;

/** Wraps each call of a client, including its retries. The command line uses it to show progress. */
public interface CallWrapper {

    CallWrapper NONE = Supplier::get;

    <A> A run(Supplier<A> call);
}
