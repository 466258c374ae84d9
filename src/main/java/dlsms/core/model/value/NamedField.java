package dlsms.core.model.value;

/** A field of a record. The record's protobuf messages have a field of the same name. */
public interface NamedField {

    /** Returns the name used in protobuf messages, database tables and spreadsheets. */
    String fieldName();
}
