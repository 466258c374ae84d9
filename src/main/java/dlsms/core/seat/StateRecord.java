package dlsms.core.seat;

/** A record of the state. Each has a number of its kind, and is stored, projected and compared as a whole. */
public sealed interface StateRecord permits User, Seat, Reservation, WaitlistEntry, PlaceRecord, LoanRecord {

    /** Given by the state machine from 1 on, for each kind by itself. */
    int number();
}
