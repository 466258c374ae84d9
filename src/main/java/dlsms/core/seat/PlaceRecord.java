package dlsms.core.seat;

/** Settings that staff have made for the library, a branch or an area. The numbers of these records are reused. */
public sealed interface PlaceRecord extends StateRecord permits BookingRules, OpeningHours, PlaceDetails {

    /** The highest record number, which limits how many scopes can have settings. */
    int NUMBERS_MAX = 1_000;

    Scope scope();
}
