package dlsms.core.rules;

import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** An example of each {@link Refusal}, with the arguments that it has in production. */
public final class Refusals {

    private static final Slot SLOT = new Slot(Instant.EPOCH, Instant.EPOCH.plusSeconds(3_600));

    /** One example per refusal, in the order of the enum constants. */
    public static final List<Outcome.Rejected> ALL =
            Stream.of(Refusal.values()).map(Refusals::example).toList();

    private Refusals() {}

    private static Outcome.Rejected example(Refusal refusal) {
        return switch (refusal) {
            case SEAT_CLOSED_THEN -> refusal.rejected(SLOT).retryableFrom(SLOT.end());
            case SEAT_TURNOVER -> refusal.rejected(SLOT, 15).retryableFrom(SLOT.end());
            case SEAT_TAKEN -> refusal.rejected(SLOT);
            case TOO_LONG -> refusal.rejected(Policy.DEFAULT.reservationMax().toHours());
            case TOO_FAR_AHEAD ->
                refusal.rejected(Policy.DEFAULT.aheadMax().toDays()).retryableFrom(Instant.EPOCH);
            case LIMIT_REACHED -> Refusal.limitReached("usersMax", Policy.DEFAULT.usersMax());
            case TOO_SHORT -> refusal.rejected(15);
            case STARTED_TOO_LONG_AGO, START_BETWEEN_STEPS ->
                refusal.rejected(15).retryableFrom(Instant.EPOCH);
            case LONGER_THAN_ALLOWED -> refusal.rejected(240);
            case NOT_OPEN_YET -> refusal.rejected(72).retryableFrom(Instant.EPOCH);
            case OPEN_TOO_LONG -> refusal.rejected(1_200).retryableFrom(Instant.EPOCH);
            case TOO_MANY_OPEN -> refusal.rejected(5).retryableFrom(Instant.EPOCH);
            case SEAT_HAS_RESERVATIONS, CLOSING_HITS_RESERVATIONS -> refusal.rejected(3);
            case HAS_SEAT_THEN -> refusal.rejected(SLOT, 1);
            case CLOSED -> refusal.rejected(SLOT).with(new Refusal.Setting("open_times", "08:00-14:00"));
            case OFFERED -> refusal.rejected(SLOT).retryableFrom(Instant.EPOCH);
            case PAUSED, TOO_EARLY_TO_CHECK_IN -> refusal.rejected().retryableFrom(Instant.EPOCH);
            case DAY_NOT_OPEN_YET -> refusal.rejected(3).retryableFrom(Instant.EPOCH);
            case DAY_TOO_LONG -> refusal.rejected(240).retryableFrom(Instant.EPOCH);
            case DAY_HAS_ENOUGH -> refusal.rejected(2).retryableFrom(Instant.EPOCH);
            case WEEK_TOO_LONG -> refusal.rejected(1_200).retryableFrom(Instant.EPOCH);
            case WEEK_HAS_ENOUGH -> refusal.rejected(5).retryableFrom(Instant.EPOCH);
            case NOT_A_SLOT -> refusal.rejected("slots", "08:00-13:00").retryableFrom(Instant.EPOCH);
            case LENGTH_BETWEEN_STEPS, TOO_LATE_TO_CANCEL -> refusal.rejected(30);
            case EXTENDED_ENOUGH -> refusal.rejected(5);
            case PASSWORD_TOO_WEAK, PASSWORD_MUST_CHANGE -> refusal.rejected(12);
            case SECOND_FACTOR_LOCKED -> refusal.rejected().retryableFrom(Instant.EPOCH);
            case PAUSED_HERE, DRAW_UNDER_WAY, DRAW_NOT_OPEN_YET ->
                refusal.rejected().retryableFrom(Instant.EPOCH);
            case GAP_TOO_SHORT -> refusal.rejected(SLOT, 60);
            case TOO_LATE_TO_RESERVE, TOO_LATE_FOR_DAY -> refusal.rejected(5).retryableFrom(Instant.EPOCH);
            case ONLY_FOR_NOW, REPORTED_RECENTLY -> refusal.rejected().retryableFrom(Instant.EPOCH);
            case TOO_EARLY_TO_EXTEND -> refusal.rejected(60).retryableFrom(Instant.EPOCH);
            case OTHERS_WAIT -> refusal.rejected(240);
            case MONTH_TOO_LONG, TERM_TOO_LONG -> refusal.rejected(960).retryableFrom(Instant.EPOCH);
            case MONTH_HAS_ENOUGH, TERM_HAS_ENOUGH -> refusal.rejected(20).retryableFrom(Instant.EPOCH);
            case ONLY_FOR_GROUPS -> refusal.rejected("groups_only", "doctoral");
            case NOT_FOR_GROUP -> refusal.rejected("groups_excluded", "guest");
            case NO_SIMILAR_SEAT, TOO_FEW_PEOPLE, TOO_MANY_PEOPLE, TOO_FEW_GUESTS, NOT_CONFIRMED_YET ->
                refusal.rejected(3);
            case GUEST_UNKNOWN -> refusal.rejected("guest", "S7");
            case INVITED_TOO_OFTEN -> refusal.rejected("guest", "S7").retryableFrom(Instant.EPOCH);
            case PLACE_NAME_TAKEN -> refusal.rejected("place", "Great Hall");
            case GUEST_BUSY -> refusal.rejected(SLOT);
            case NOT_AWAITING_APPROVAL -> refusal.rejected(Reservation.Status.CANCELLED);
            case SEAT_LENT -> refusal.rejected(SLOT).retryableFrom(SLOT.end());
            case PLACE_PROMISED, PLACE_OUT_OF_ORDER -> refusal.rejected("place", "Basement / L01");
            case NO_REMINDER_DUE, NUMBER_TOO_EARLY -> refusal.rejected().retryableFrom(Instant.EPOCH);
            case EXTENSION_TOO_EARLY -> refusal.rejected(30).retryableFrom(Instant.EPOCH);
            case EXTENSION_TOO_LONG -> refusal.rejected(30);
            case TOO_MANY_REPORTS -> refusal.rejected(3).retryableFrom(Instant.EPOCH);
            case NO_OPEN_REPORT, PICTURE_UNKNOWN -> refusal.rejected();
            case SEAT_FEATURE_UNKNOWN -> refusal.rejected("feature", "own_dock");
            case SEAT_FEATURE_REQUESTED, SEAT_FEATURE_IN_USE -> refusal.rejected(3);
            case ALLOCATION_FOR_GROUPS -> refusal.rejected("groups", "doctoral");
            case NUMBER_MALFORMED -> refusal.rejected("form", "6 whole numbers");
            // All other refusals take a reservation status or no argument.
            default ->
                refusal.text().contains("%s") ? refusal.rejected(Reservation.Status.CANCELLED) : refusal.rejected();
        };
    }
}
