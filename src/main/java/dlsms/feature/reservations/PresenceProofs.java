package dlsms.feature.reservations;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.PresenceCodes;
import dlsms.integration.auth.RateLimiter;
import dlsms.net.gate.CallerAddress;
import dlsms.net.gate.Network;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines a call's proof of presence: a code from a screen, or the caller's network address. Thread-safe. */
public final class PresenceProofs {

    private static final Logger LOG = LoggerFactory.getLogger(PresenceProofs.class);

    /** The name of the limit that is reported to a user who has entered too many wrong codes. */
    static final String WRONG_CODES_LIMIT_NAME = "wrongScreenCodesMax";

    private static final int BURST_WRONG_CODES_MAX = 5;
    private static final int TRACKED_ACCOUNTS_MAX = 100_000;
    private static final int HISTORY_SEARCH_MAX = 200;

    private final Gateway gateway;
    private final PresenceCodes codes;

    // Limits wrong codes per account rather than per address, because a whole campus may share one address.
    private final RateLimiter<UserId> wrongCodeLimiter =
            new RateLimiter<>(System::nanoTime, BURST_WRONG_CODES_MAX, PresenceCodes.STEP, TRACKED_ACCOUNTS_MAX);

    PresenceProofs(Gateway gateway) {
        this.gateway = gateway;
        this.codes = new PresenceCodes(gateway::clusterSecret);
    }

    /** The presence rules that apply to a user at a seat. */
    public record AreaRules(Scope area, BookingRules rules) {

        /**
         * Returns the rules for a user at a seat, or empty if the seat is unknown.
         *
         * @param start the start of the reservation
         */
        static Optional<AreaRules> of(LibraryState state, SeatId seat, UserId user, Instant start) {
            return state.seat(seat)
                    .map(Scope::of)
                    .map(area ->
                            new AreaRules(area, state.rules().at(state.rules().scopeFor(area, user), start)));
        }

        public static Optional<AreaRules> of(LibraryState state, Reservation reservation) {
            return of(
                    state,
                    reservation.seat(),
                    reservation.user(),
                    reservation.slot().start());
        }

        /** Returns the proof that the caller's network address provides without a code, if any. */
        public Optional<Proof> proofByAddress(CallerAddress callerAddress) {
            return PresenceRequirement.of(rules) == PresenceRequirement.NETWORK && isInNetwork(callerAddress)
                    ? Optional.of(Proof.NETWORK)
                    : Optional.empty();
        }

        public boolean isInNetwork(CallerAddress callerAddress) {
            return !callerAddress.equals(CallerAddress.UNKNOWN)
                    && rules.listValue(BookingRule.NETWORKS).stream()
                            .anyMatch(each -> Network.parse(each).contains(callerAddress.address()));
        }
    }

    /**
     * Determines the proof of presence from the code or, if no code is given, from the caller's network address. The
     * state is not read if there is no code and no rule requires a proof.
     *
     * @param areaRules a function that looks up the presence rules on the main loop. It returns empty if the command
     *     will be refused anyway
     */
    Optional<Proof> determineProof(Call call, String code, Function<LibraryState, Optional<AreaRules>> areaRules) {
        if (code.isBlank() && !gateway.machine().presenceTracker().isProofRuleSet()) {
            return Optional.empty();
        }
        try {
            Optional<AreaRules> found = gateway.read(call, areaRules);
            if (found.isEmpty() || PresenceRequirement.of(found.get().rules()) == PresenceRequirement.NONE) {
                return Optional.empty();
            }
            if (code.isBlank()) {
                return found.get().proofByAddress(call.address());
            }
            verifyCode(call, code, found.get());
            return Optional.of(Proof.CODE);
        } catch (FailureException e) {
            // The code may have expired since the first attempt. A retry needs no valid code, because it only receives
            // the first attempt's response.
            if (!e.isUnanswered() && !code.isBlank() && isRetry(call)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private boolean isRetry(Call call) {
        return !call.requestId().isEmpty()
                && gateway.read(
                                call.withLocalRead(),
                                _ -> gateway.machine().outcomeOf(call.actor().user(), call.requestId()))
                        .isPresent();
    }

    // Synchronized, so that parallel guesses can't all pass the limit before the first is counted.
    private synchronized void verifyCode(Call call, String code, AreaRules areaRules) {
        UserId user = call.actor().user();
        long waitMillis = wrongCodeLimiter.waitMillis(user);
        boolean isTyped = code.indexOf('.') < 0;
        if (waitMillis > 0 && isTyped) {
            throw new FailureException(new Failure.Busy(WRONG_CODES_LIMIT_NAME, waitMillis));
        }
        PresenceCodes.CheckResult check = codes.check(code.strip(), areaRules.area(), call.address(), gateway.now());
        if (isTyped && !(check instanceof PresenceCodes.CheckResult.Valid)) {
            wrongCodeLimiter.consume(user);
            if (wrongCodeLimiter.waitMillis(user) > 0) {
                LOG.info("event=screen-codes-wrong user={}", user);
            }
        }
        requireValid(check);
    }

    public static PresenceCodes.CheckResult.Valid requireValid(PresenceCodes.CheckResult check) {
        return switch (check) {
            case PresenceCodes.CheckResult.Valid valid -> valid;
            case PresenceCodes.CheckResult.TooOld _ -> throw new FailureException(Refusal.CODE_TOO_OLD);
            case PresenceCodes.CheckResult.Wrong _ -> throw new FailureException(Refusal.CODE_WRONG);
        };
    }

    /**
     * Returns the user's reservations, including released ones, that a proof of presence at this time may apply to.
     * Reads from disk.
     */
    public static List<Reservation> recentReservations(
            Gateway gateway, UserId user, List<Reservation> liveReservations, Instant time) {
        var relevantPeriod = new Slot(time, time.plus(Passage.PRESENCE_DURATION_MAX));
        return Stream.concat(
                        liveReservations.stream(),
                        gateway.machine().readPastReservationsOf(user, HISTORY_SEARCH_MAX).stream())
                .filter(each -> each.slot().overlaps(relevantPeriod))
                .toList();
    }
}
