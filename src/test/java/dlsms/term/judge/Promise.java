package dlsms.term.judge;

/** The promises of docs/reference/promises.md, in that order. */
public enum Promise {
    NO_UNFAIR_PENALTY,
    LOSSES_COST_NOTHING,
    LIMITS_HOLD,
    GIVEN_SEATS_ARE_USABLE,
    NO_SEAT_IS_WASTED,
    EQUAL_CHANCES,
    REQUESTS_ARE_ANSWERED,
    MESSAGES_ARE_TRUE,
    TAKEN_SEATS_ARE_REPLACED;

    public int number() {
        return ordinal() + 1;
    }
}
