package dlsms.core.model;

import dlsms.core.model.value.Micros;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A text that the pages show to everybody, such as "The lift is out of order". It is stored as {@linkplain
 * LibraryDetail details} of the library or a branch. No command ends it: readers leave it out once it has ended.
 *
 * @param branch empty for the whole library
 */
public record PublicNotice(String branch, String text, Instant end) {

    /** Returns the place's notice, even if it has ended. */
    public static Optional<PublicNotice> of(PlaceDetails place) {
        return Optional.ofNullable(place.library().get(LibraryDetail.NOTICE_END_TIME))
                .map(micros -> new PublicNotice(
                        place.scope().branch(),
                        place.library().getOrDefault(LibraryDetail.NOTICE_TEXT, ""),
                        Micros.toInstant(Long.parseLong(micros))));
    }

    /** Returns the notices that end after the moment: the library's, and then those of the branches. */
    public static List<PublicNotice> shownAt(Instant moment, Collection<PlaceDetails> places) {
        return places.stream()
                .flatMap(place -> of(place).stream())
                .filter(notice -> notice.isShownAt(moment))
                .sorted(Comparator.comparing(PublicNotice::branch))
                .toList();
    }

    public boolean isShownAt(Instant moment) {
        return moment.isBefore(end);
    }

    /** Returns the change to the details of the notice's place that stores it. */
    public PlaceDetails.Change toChange() {
        return change(text, Long.toString(Micros.of(end)));
    }

    /** Returns the change that removes a place's notice. */
    public static PlaceDetails.Change removal() {
        return change("", "");
    }

    private static PlaceDetails.Change change(String text, String endMicros) {
        var details = new TreeMap<LibraryDetail, String>();
        details.put(LibraryDetail.NOTICE_TEXT, text);
        details.put(LibraryDetail.NOTICE_END_TIME, endMicros);
        return new PlaceDetails.Change(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), details, new TreeMap<>());
    }
}
