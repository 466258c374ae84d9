package dlsms.core.model.value;

import java.util.Locale;

/** How a user proved their presence in the library. The constant names are stored on disk and appear in the API. */
public enum Proof {
    /** The request came from the library's network. */
    NETWORK,
    /** The user scanned or typed the code shown on a screen. */
    CODE,
    /** Staff have checked the user in. */
    DESK,
    /** The user's card has passed a gate. */
    GATE;

    /** Returns the name used in the API and in reports. */
    public String apiName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
