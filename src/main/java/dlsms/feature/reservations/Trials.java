package dlsms.feature.reservations;

import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.LibraryRules;
import dlsms.service.Call;
import dlsms.service.DryRun;
import dlsms.service.Gateway;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Tries one caller's commands without applying them. The work is spread over several short reads, so that the main
 * loop answers other calls in between.
 */
record Trials(Reader reader, LibraryRules rules, Actor actor, Instant now) {

    /** Runs a query on the state. */
    interface Reader {
        <R> R read(Function<LibraryState, R> query);
    }

    /** Only the first read asks the leader. */
    static Trials of(Gateway gateway, Call call) {
        var reader = new Reader() {
            private Call next = call;

            @Override
            public <R> R read(Function<LibraryState, R> query) {
                R result = gateway.readCostly(next, query);
                next = call.withLocalRead();
                return result;
            }
        };
        return new Trials(reader, gateway.machine().rules(), call.actor(), gateway.now());
    }

    <R> R read(Function<LibraryState, R> query) {
        return reader.read(query);
    }

    /** Makes an attempt for each item. The stream is lazy, so it reads no further than its consumer needs. */
    <T, R> Stream<R> inReads(List<T> items, int perRead, BiFunction<LibraryState, T, Optional<R>> attempt) {
        return items.stream()
                .gather(Gatherers.windowFixed(perRead))
                .map(window -> reader.read(state -> window.stream()
                        .flatMap(item -> attempt.apply(state, item).stream())
                        .toList()))
                .flatMap(List::stream);
    }

    boolean accepts(LibraryState state, LibraryCommand command) {
        return tryOut(state, command).isAcceptedWithPresence();
    }

    DryRun tryOut(LibraryState state, LibraryCommand command) {
        return DryRun.assumingTerms(rules, state, actor, now, command);
    }
}
