package dlsms.client;

import java.util.function.Supplier;

/** Runs a client's call with all its retries, for example to show meanwhile that it is under way. */
public interface CallWrapper {

    CallWrapper NONE = Supplier::get;

    <A> A run(Supplier<A> call);
}
