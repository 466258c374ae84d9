package dlsms.server;

import dlsms.core.model.value.Level;
import dlsms.service.ReleaseName;
import java.util.Optional;

/** Describes the installed release of the command-line tool or node. */
public final class Release {

    private Release() {}

    /** Returns the description as one line. */
    public static Optional<String> text() {
        return ReleaseName.NAME.map(name -> "release: " + name + ", level: " + Level.NEWEST.number());
    }
}
