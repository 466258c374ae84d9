package dlsms.core.model;

/** A record in the replicated state. Each is stored, projected and compared as a whole. */
public sealed interface StateRecord
        permits User, Seat, Reservation, WaitlistEntry, PlaceRecord, LoanRecord, DailyDrawRecord, CustomTexts {

    /** Returns the record's number. The state machine numbers each kind of record separately, from 1. */
    int number();

    /** Returns the record without the fields that must not appear in events, caches or PostgreSQL. */
    default StateRecord withoutSecrets() {
        return this;
    }
}
