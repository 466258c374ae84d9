package dlsms.core.model;

import dlsms.core.model.value.NamedField;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A feature of a seat besides power and a monitor: a built-in one, or one of the library's {@link OwnFeatures}. The
 * built-in features sort first, in the order of {@link #BUILT_IN}.
 *
 * <p>A new built-in feature goes at the end of {@code BUILT_IN}, with its own behaviour. It is stored by name, so it
 * needs no SQL column. Add an {@code optional bool} of that name to {@code UpdateSeatRequest}, and the name to the help
 * in {@code SeatsCommand}, the lists in seats.proto and seats.md, and {@code SeatTable}, after the existing columns,
 * which programs may read by position. The pages list features in shared/domain/features.js,
 * staff/seats/area-summary.js and staff/imports/mapping.js. The texts are {@code feature.NAME}, {@code staff.has-NAME}
 * and {@code hall-NAME}.
 *
 * @param fieldName the id in the API, in tables and in {@link Seat#features}
 */
public record SeatFeature(String fieldName) implements NamedField, Comparable<SeatFeature> {

    /** The seat is at a window. */
    public static final SeatFeature WINDOW = new SeatFeature("window");
    /** The seat is in a quiet zone. */
    public static final SeatFeature QUIET = new SeatFeature("quiet");
    /** The seat has step-free access and room for a wheelchair. */
    public static final SeatFeature ACCESSIBLE = new SeatFeature("accessible");
    /** The desk is a standing desk or is height-adjustable. */
    public static final SeatFeature STANDING = new SeatFeature("standing");
    /** The seat is a room for a group. */
    public static final SeatFeature GROUP_ROOM = new SeatFeature("group_room");

    /** The order affects encoded seats and the state's hash, so it must not change. */
    public static final List<SeatFeature> BUILT_IN = List.of(WINDOW, QUIET, ACCESSIBLE, STANDING, GROUP_ROOM);

    /** The features that a replacement seat may lack, unless the user asked for them. */
    public static final List<SeatFeature> COMFORTS = List.of(WINDOW, QUIET);

    /** The ids of all built-in features, including power and a monitor. */
    public static final List<String> BUILT_IN_IDS = Stream.concat(
                    Stream.of(Seat.POWER, Seat.MONITOR), BUILT_IN.stream().map(SeatFeature::fieldName))
            .toList();

    /** Keeps the library's ids apart from the features and import columns of this and later releases. */
    public static final String OWN_PREFIX = "own_";

    public static final String OWN_ID_FORMAT = OWN_PREFIX + " and 1 to 40 lower-case letters or digits";

    /** Tells the caller of the API which ids are well-formed. */
    public static final String VALID_IDS_TEXT =
            String.join(", ", BUILT_IN_IDS) + ", or the library's own (" + OWN_ID_FORMAT + ")";

    /** Allows no punctuation, which imports ignore in column titles. */
    private static final Pattern OWN_ID = Pattern.compile(OWN_PREFIX + "[a-z0-9]{1,40}");

    private static final Comparator<SeatFeature> ORDER = Comparator.<SeatFeature>comparingInt(
                    feature -> feature.isOwn() ? BUILT_IN.size() : BUILT_IN.indexOf(feature))
            .thenComparing(SeatFeature::fieldName);

    /** Returns the feature if the id is built in or has the form of an own one, which need not be defined. */
    public static Optional<SeatFeature> of(String id) {
        var feature = new SeatFeature(id);
        return BUILT_IN.contains(feature) || OWN_ID.matcher(id).matches() ? Optional.of(feature) : Optional.empty();
    }

    /** Returns the features with these ids, without power, a monitor and malformed ids. */
    public static List<SeatFeature> allOf(List<String> ids) {
        return ids.stream().flatMap(id -> of(id).stream()).distinct().sorted().toList();
    }

    /** Returns whether the id can appear in {@link Seat#features}. */
    public static boolean isWellFormed(String id) {
        return BUILT_IN_IDS.contains(id) || of(id).isPresent();
    }

    /** The inverse of {@link #storedName}. */
    public static Optional<SeatFeature> ofStoredName(String name) {
        return of(name.toLowerCase(Locale.ROOT));
    }

    /** Returns the name in the log, on disk and in the state's hash. */
    public String storedName() {
        return fieldName.toUpperCase(Locale.ROOT);
    }

    public boolean isOwn() {
        return fieldName.startsWith(OWN_PREFIX);
    }

    @Override
    public int compareTo(SeatFeature other) {
        return ORDER.compare(this, other);
    }

    /** Must not change, because the keys of cached lists include it. */
    @Override
    public String toString() {
        return storedName();
    }
}
