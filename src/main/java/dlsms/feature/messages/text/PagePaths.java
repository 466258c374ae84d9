package dlsms.feature.messages.text;

import dlsms.core.model.Scope;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The paths of the pages to which messages lead. A path names its place, or the page would open the one that was last
 * viewed, with that place's time zone. Everything is in the fragment, which the pages keep during a sign-in and read in
 * linked-view.js.
 */
public final class PagePaths {

    static final String ACCOUNT = "/#me";

    private PagePaths() {}

    /** Returns the path of the free seats in a place and period. */
    public static String seats(Scope place, Optional<Slot> period) {
        if (place.branch().isEmpty()) {
            return "/";
        }
        return "/#seats" + query(place)
                + period.map(slot -> "&from=" + slot.start().getEpochSecond() + "&until="
                                + slot.end().getEpochSecond())
                        .orElse("");
    }

    public static String mine(Scope place) {
        return "/#mine" + query(place);
    }

    public static String stay(ReservationId stay, Scope place) {
        return "/#mine/" + stay.value() + query(place);
    }

    static String loans(Scope place) {
        return "/#loans" + query(place);
    }

    static String approval(ReservationId request) {
        return "/staff#approvals/" + request.value();
    }

    private static String query(Scope place) {
        if (place.branch().isEmpty()) {
            return "";
        }
        return "?branch=" + encode(place.branch()) + (place.area().isEmpty() ? "" : "&area=" + encode(place.area()));
    }

    private static String encode(String id) {
        return URLEncoder.encode(id, StandardCharsets.UTF_8);
    }
}
