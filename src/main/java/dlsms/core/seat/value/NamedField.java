package dlsms.core.seat.value;

/** A value that a record keeps. Messages have a field of its name. */
public interface NamedField {

    /** Its name in messages, tables and lists. */
    String field();
}
