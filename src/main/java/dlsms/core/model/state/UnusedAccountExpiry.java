package dlsms.core.model.state;

import dlsms.core.model.LibraryDetail;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.value.Micros;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The expiry setting for unused accounts. It is stored with the library's details.
 *
 * @param months the months of inactivity after which an account's expiry is announced
 * @param since when usage tracking began. Every account counts as used at that time
 */
public record UnusedAccountExpiry(int months, Instant since) {

    /** The minimum setting. A shorter period would expire students' accounts during vacations. */
    public static final int MONTHS_MIN = 3;

    public static final int MONTHS_MAX = 120;

    /** Returns the setting, or empty if unused accounts don't expire. */
    public static Optional<UnusedAccountExpiry> of(LibraryState state) {
        return state.places()
                .details()
                .get(Scope.ALL)
                .map(PlaceDetails::library)
                .filter(details -> details.containsKey(LibraryDetail.UNUSED_MONTHS))
                .map(details -> new UnusedAccountExpiry(
                        Integer.parseInt(details.get(LibraryDetail.UNUSED_MONTHS)),
                        Micros.toInstant(Long.parseLong(details.get(LibraryDetail.USE_NOTED_SINCE)))));
    }

    /** Returns the change that stores this setting, or removes it if {@code months} is 0. */
    public PlaceDetails.Change toChange() {
        var details = new TreeMap<LibraryDetail, String>();
        details.put(LibraryDetail.UNUSED_MONTHS, months == 0 ? "" : Integer.toString(months));
        details.put(LibraryDetail.USE_NOTED_SINCE, months == 0 ? "" : Long.toString(Micros.of(since)));
        return new PlaceDetails.Change(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), details, new TreeMap<>());
    }
}
