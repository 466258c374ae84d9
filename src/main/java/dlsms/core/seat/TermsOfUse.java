package dlsms.core.seat;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The terms that users must accept. They are stored with the library's details.
 *
 * @param version the latest version. It outlasts the removal of the terms, so that a number is never reused
 */
public record TermsOfUse(int version, String text, String url) {

    public static final TermsOfUse NONE = new TermsOfUse(0, "", "");

    /** The latest version that a user has accepted, and when. */
    public record Acceptance(int version, Instant time) {}

    public static TermsOfUse of(PlaceDetails library) {
        Map<LibraryDetail, String> details = library.library();
        return new TermsOfUse(
                Integer.parseInt(details.getOrDefault(LibraryDetail.TERMS_VERSION, "0")),
                details.getOrDefault(LibraryDetail.TERMS_TEXT, ""),
                details.getOrDefault(LibraryDetail.TERMS_URL, ""));
    }

    public boolean isRequired() {
        return !text.isEmpty() || !url.isEmpty();
    }

    public boolean isAcceptedBy(User user) {
        return user.standing()
                .access()
                .terms()
                .filter(accepted -> accepted.version() == version)
                .isPresent();
    }

    /** Returns the change that stores these terms. */
    public PlaceDetails.Change change() {
        var details = new TreeMap<LibraryDetail, String>();
        details.put(LibraryDetail.TERMS_VERSION, version == 0 ? "" : Integer.toString(version));
        details.put(LibraryDetail.TERMS_TEXT, text);
        details.put(LibraryDetail.TERMS_URL, url);
        return new PlaceDetails.Change(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), details, new TreeMap<>());
    }
}
