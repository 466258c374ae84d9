package dlsms.core.model;

/** Lets records share the parts that have their default value, which is the case for most accounts and reservations. */
final class Defaults {

    private Defaults() {}

    static <T> T shared(T value, T defaultValue) {
        return value == defaultValue || value.equals(defaultValue) ? defaultValue : value;
    }
}
