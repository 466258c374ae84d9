package dlsms.core.seat.value;

import java.util.Locale;

/** How somebody has shown that they are in the library. The names stand on disk and in the API. */
public enum Proof {
    /** The call came from the building's network. */
    NETWORK,
    /** The user has scanned or typed the code of a screen. */
    CODE,
    /** Staff have checked the user in. */
    DESK,
    /** The user's card has passed a gate. */
    GATE;

    /** As the API and reports call it. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }
}
