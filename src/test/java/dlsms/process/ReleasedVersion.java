package dlsms.process;

import dlsms.server.ExitCode;
import java.nio.file.Path;
import java.util.Optional;

/** A released version. */
public enum ReleasedVersion {
    FIRST("9b81a0e41cae72602d5953082d47153a04f16495", 0, ExitCode.DATA_UNREADABLE),
    SECOND("882d21ad7d0b072ec7f89047c45b1d992e79a502", 1, ExitCode.NODE_TOO_OLD),
    THIRD("b6fc068741045ef572587f1284ef1fe815e7f968", 2, ExitCode.NODE_TOO_OLD);

    private final String commit;

    /** The highest level that this version supports. */
    public final int level;

    /** The exit code of this version's nodes when they find data of a higher level. */
    final ExitCode tooOld;

    ReleasedVersion(String commit, int level, ExitCode tooOld) {
        this.commit = commit;
        this.level = level;
        this.tooOld = tooOld;
    }

    /** Returns the checkout of this version, or empty if this clone lacks the commit. */
    public Optional<Path> home() {
        return PastVersion.find(commit).map(PastVersion::home);
    }
}
