package dlsms.core.model;

import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The seat features that the library has defined, with their names. Seats and requests refer to them only by id.
 *
 * <p>They are stored in {@link LibraryDetail#SEAT_FEATURES}, with a line for each name: the id, the language tag and
 * the name, separated by tabs. The default name has an empty tag. Names contain no control characters.
 */
public record OwnFeatures(SortedMap<SeatFeature, Names> all) {

    public static final int FEATURES_MAX = 30;

    public static final OwnFeatures NONE = new OwnFeatures(new TreeMap<>());

    public OwnFeatures {
        all = Collections.unmodifiableSortedMap(new TreeMap<>(all));
    }

    /** @param translations translations of {@code name}, by language tag */
    public record Names(String name, SortedMap<String, String> translations) {

        public Names {
            translations = Collections.unmodifiableSortedMap(new TreeMap<>(translations));
        }
    }

    /** Reads the features from the library's details. */
    public static OwnFeatures of(PlaceDetails library) {
        var namesByTag = new TreeMap<SeatFeature, SortedMap<String, String>>();
        library.library()
                .getOrDefault(LibraryDetail.SEAT_FEATURES, "")
                .lines()
                .map(line -> line.split("\t", 3))
                .forEach(parts -> namesByTag
                        .computeIfAbsent(new SeatFeature(parts[0]), _ -> new TreeMap<>())
                        .put(parts[1], parts[2]));
        var all = new TreeMap<SeatFeature, Names>();
        namesByTag.forEach((feature, names) -> {
            String defaultName = names.remove("");
            all.put(feature, new Names(defaultName, names));
        });
        return new OwnFeatures(all);
    }

    /** Returns the value of {@link LibraryDetail#SEAT_FEATURES}, which is empty if there are no features. */
    public String storedText() {
        var text = new StringBuilder();
        all.forEach((feature, names) -> {
            var byTag = new TreeMap<>(names.translations());
            byTag.put("", names.name());
            byTag.forEach((tag, name) -> text.append(String.join("\t", feature.fieldName(), tag, name))
                    .append('\n'));
        });
        return text.toString();
    }

    public OwnFeatures with(SeatFeature feature, Names names) {
        var changed = new TreeMap<>(all);
        changed.put(feature, names);
        return new OwnFeatures(changed);
    }

    public OwnFeatures without(SeatFeature feature) {
        var changed = new TreeMap<>(all);
        changed.remove(feature);
        return new OwnFeatures(changed);
    }

    /** Returns a refusal for the first of the features that is neither built in nor defined. */
    public Optional<Outcome.Rejected> checkDefined(Collection<SeatFeature> features) {
        return features.stream()
                .filter(feature -> feature.isOwn() && !all.containsKey(feature))
                .findFirst()
                .map(unknown -> Refusal.SEAT_FEATURE_UNKNOWN.rejected("feature", unknown.fieldName()));
    }
}
