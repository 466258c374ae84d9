package dlsms.feature.reservations;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Presence;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.User;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.integration.auth.PresenceCodes;
import dlsms.integration.auth.RateLimiter;
import dlsms.net.gate.CallerAddress;
import dlsms.net.gate.Network;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines a call's proof of presence: a code from a screen, or the caller's network address. Thread-safe. */
public final class Proofs {

    private static final Logger LOG = LoggerFactory.getLogger(Proofs.class);

    /** The name of the limit that is reported to a user who has entered too many wrong codes. */
    static final String WRONG_CODES_MAX = "wrongScreenCodesMax";

    private static final int WRONG_AT_ONCE = 5;
    private static final int ACCOUNTS_MAX = 100_000;
    private static final int PAST_SEARCHED_MAX = 200;

    private final Gateway gateway;
    private final PresenceCodes codes;

    // Limits wrong codes per account rather than per address, because a whole campus may share one address.
    private final RateLimiter<UserId> wrongCodes =
            new RateLimiter<>(System::nanoTime, WRONG_AT_ONCE, PresenceCodes.STEP, ACCOUNTS_MAX);

    Proofs(Gateway gateway) {
        this.gateway = gateway;
        this.codes = new PresenceCodes(gateway::clusterSecret);
    }

    /** The presence rules that apply to a user at a seat. */
    public record Target(Scope area, BookingRules rules) {

        /**
         * Returns the rules for a user at a seat, or empty if the seat is unknown.
         *
         * @param start the start of the reservation
         */
        static Optional<Target> of(SeatState state, SeatId seat, UserId user, Instant start) {
            return state.seat(seat)
                    .map(Scope::of)
                    .map(area -> new Target(area, state.rules().at(area.of(User.groupOf(state.user(user))), start)));
        }

        public static Optional<Target> of(SeatState state, Reservation reservation) {
            return of(
                    state,
                    reservation.seat(),
                    reservation.user(),
                    reservation.slot().start());
        }

        /** Returns the proof that the caller's network address provides without a code, if any. */
        public Optional<Proof> byAddress(CallerAddress from) {
            return Presence.of(rules) == Presence.NETWORK && has(from) ? Optional.of(Proof.NETWORK) : Optional.empty();
        }

        public boolean has(CallerAddress from) {
            return !from.equals(CallerAddress.UNKNOWN)
                    && rules.list(BookingRule.NETWORKS).stream()
                            .anyMatch(each -> Network.parse(each).has(from.address()));
        }
    }

    /**
     * Checks the code or, without a code, the caller's address. Skips reading the state if no proof is needed.
     *
     * @param target finds the presence rules, on the main loop; returns empty if the command will be refused anyway
     */
    CompletableFuture<Result<Optional<Proof>>> of(
            Call call, String code, Function<SeatState, Optional<Target>> target) {
        if (code.isBlank() && !gateway.machine().presence().isNeeded()) {
            return CompletableFuture.completedFuture(Result.ok(Optional.empty()));
        }
        return gateway.read(call, target)
                .thenApply(result -> result.flatMap(found -> found.filter(
                                each -> Presence.of(each.rules()) != Presence.NONE)
                        .map(each -> code.isBlank() ? Result.ok(each.byAddress(call.from())) : check(call, code, each))
                        .orElseGet(() -> Result.ok(Optional.empty()))))
                .thenCompose(result -> !result.isRefusal()
                                || code.isBlank()
                                || call.requestId().isEmpty()
                        ? CompletableFuture.completedFuture(result)
                        : unlessRetry(call, result));
    }

    /** A code may have expired since the first attempt. A retry needs no proof, as it gets that attempt's answer. */
    private CompletableFuture<Result<Optional<Proof>>> unlessRetry(Call call, Result<Optional<Proof>> refused) {
        return gateway.read(
                        call.here(refused.index()),
                        state -> gateway.machine().outcomeOf(call.actor().user(), call.requestId()))
                .thenApply(read -> read.flatMap(first -> first.isPresent() ? Result.ok(Optional.empty()) : refused));
    }

    private Result<Optional<Proof>> check(Call call, String code, Target target) {
        UserId user = call.actor().user();
        long waitMillis = wrongCodes.waitMillis(user);
        boolean isTyped = code.indexOf('.') < 0;
        if (waitMillis > 0 && isTyped) {
            return Result.failed(new Failure.Busy(WRONG_CODES_MAX, waitMillis));
        }
        PresenceCodes.Check check = codes.check(code.strip(), target.area(), call.from(), gateway.now());
        if (isTyped && !(check instanceof PresenceCodes.Check.Valid)) {
            wrongCodes.spend(user);
            if (wrongCodes.waitMillis(user) > 0) {
                LOG.info("event=screen-codes-wrong user={}", user);
            }
        }
        return valid(check).map(valid -> Optional.of(Proof.CODE));
    }

    public static Result<PresenceCodes.Check.Valid> valid(PresenceCodes.Check check) {
        return switch (check) {
            case PresenceCodes.Check.Valid valid -> Result.ok(valid);
            case PresenceCodes.Check.TooOld old -> Result.failed(new Failure.Rejected(Refusal.CODE_TOO_OLD.rejected()));
            case PresenceCodes.Check.Wrong wrong -> Result.failed(new Failure.Rejected(Refusal.CODE_WRONG.rejected()));
        };
    }

    /**
     * Returns the user's reservations, including released ones, that a proof of presence at this time may apply to.
     * Reads from disk.
     */
    public static List<Reservation> recent(Gateway gateway, UserId user, List<Reservation> live, Instant time) {
        var concerned = new Slot(time, time.plus(Passage.STAY_MAX));
        return Stream.concat(live.stream(), gateway.machine().pastOf(user, PAST_SEARCHED_MAX).stream())
                .filter(each -> each.slot().overlaps(concerned))
                .toList();
    }
}
