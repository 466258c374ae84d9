package dlsms.service;

import java.util.Optional;

/** The name of the installed release package. */
public final class ReleaseName {

    /** The release name assigned by bin/package, including the commit. Empty for a build from a checkout. */
    public static final Optional<String> NAME = Optional.ofNullable(System.getProperty("dlsms.release"));

    private ReleaseName() {}
}
