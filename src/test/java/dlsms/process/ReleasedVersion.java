package dlsms.process;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Assumptions;

/** A released version. */
public enum ReleasedVersion {
    FIRST("9b81a0e41cae72602d5953082d47153a04f16495", 0),
    SECOND("882d21ad7d0b072ec7f89047c45b1d992e79a502", 1),
    THIRD("b6fc068741045ef572587f1284ef1fe815e7f968", 2),
    FOURTH("f5eb84ee56aebae2c39c8b97fddfcb1954c04eb5", 3),
    FIFTH("ed8f78a41fb3b4553b563fa753f37a0ef54da80f", 4),
    SIXTH("fe1f69eebda8726f9fe78bc3d53d0a9fcc6642a5", 5),
    SEVENTH("9f65820ff767fde62c438176ffa956556e67b6c1", 6),
    EIGHTH("7aa367aa47acc2b085a22c464a4984c8d3cc7777", 7);

    /**
     * The release at {@code Level.OLDEST}, from which a cluster upgrades node by node. It is the only one that
     * {@code bin/check --all} builds, so tests that need another belong to the release tier. The installation checks
     * read this line, in {@code released.sh}.
     */
    public static final ReleasedVersion PREVIOUS = SEVENTH;

    private static final Map<ReleasedVersion, Optional<Path>> HOMES = new ConcurrentHashMap<>();

    public final String commit;

    /** The highest level that this version supports. */
    public final int level;

    ReleasedVersion(String commit, int level) {
        this.commit = commit;
        this.level = level;
    }

    /** Returns the built checkout of this version. Skips the calling test if this clone lacks the commit. */
    public Path home() {
        return HOMES.computeIfAbsent(this, ReleasedVersion::build).orElseGet(() -> Assumptions.abort("no history"));
    }

    private Optional<Path> build() {
        Optional<Path> home = PastVersion.find(commit).map(PastVersion::home);
        if (home.isEmpty()) {
            System.err.println("NOT CHECKED: the release " + commit + ": this clone does not have its commit");
        }
        return home;
    }
}
