package dlsms.core.model;

/** Staff-defined settings for the library, a branch or an area. Record numbers are reused. */
public sealed interface PlaceRecord extends StateRecord permits BookingRules, OpeningHours, PlaceDetails {

    /** The highest record number, which limits how many scopes can have settings. */
    int RECORD_NUMBER_MAX = 1_000;

    Scope scope();
}
