package dlsms.core.seat;

/** What staff have set for all seats, a branch or an area. Numbers are given again. */
public sealed interface PlaceRecord extends StateRecord permits BookingRules, OpeningHours, PlaceDetails {

    /** Of all places together. */
    int NUMBERS_MAX = 1_000;

    Scope scope();
}
