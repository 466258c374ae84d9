package dlsms.server;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.BackupInfo;
import dlsms.core.storage.BackupReader;
import dlsms.core.storage.FolderVerification;
import dlsms.core.storage.LaterErasures;
import dlsms.core.storage.Restore;
import dlsms.core.storage.WrongDataFolderException;
import dlsms.engine.raft.NodeId;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Operations on backups and on the data folder of a stopped node. Failures are reported as {@link FatalCondition}. */
public final class DataTools {

    private DataTools() {}

    /**
     * The result of a verification.
     *
     * @param lines a human-readable report
     */
    public record Verified(List<String> lines, boolean sound) {}

    /** Verifies the folder without changing anything. */
    public static Verified verify(Path data) {
        try {
            FolderVerification.Report report = FolderVerification.of(data, CommandCodec::decode);
            return new Verified(report.lines(), report.sound());
        } catch (WrongDataFolderException e) {
            throw FatalCondition.usage(e.getMessage());
        } catch (RuntimeException e) {
            throw FailureExplainer.explain(e);
        }
    }

    /** Reads and verifies a whole backup, and returns its description. */
    public static String checkBackup(Path file) {
        return reading(file, input -> {
            var reader = new BackupReader(input);
            reader.check();
            return describe(reader.info());
        });
    }

    /**
     * The restore options.
     *
     * @param id the node's name; empty to use the name of the node that made the backup
     * @param peerAddress the node's peer address; empty for a single-node cluster
     * @param overExisting whether existing data in the folder may be replaced
     */
    public record Restoring(
            Path file, Path data, Optional<String> id, Optional<String> peerAddress, boolean overExisting) {}

    /** Restores a backup as the first node of a new cluster, and returns a human-readable summary. */
    public static String restore(Restoring wanted) {
        return restoreWith(wanted, new Restore.Secrets(false, List.of()));
    }

    private static String restoreWith(Restoring wanted, Restore.Secrets secrets) {
        NodeId id = id(wanted.id().orElseGet(() -> madeBy(wanted.file())));
        String address = wanted.peerAddress()
                .map(text -> HostPort.parse("--peer-address", text).toString())
                .orElse("");
        return reading(wanted.file(), input -> {
            DataFolder.make(wanted.data());
            var target = new Restore.Target(wanted.data(), id, address, wanted.overExisting());
            Restore.Done done = Restore.into(target, input, secrets);
            // Otherwise the node would report READY before it has replaced the old cluster's token.
            wanted.data().resolve(OperatorToken.FILE).toFile().delete();
            return "cluster " + done.cluster() + " with node " + id + " in " + wanted.data() + ", of a backup of "
                    + describe(done.backup()) + "\n" + describeNextIds(done.applied()) + "\n"
                    + RestoreReport.of(done, secrets.renew());
        });
    }

    /**
     * Restores a backup, and makes the new cluster erase again any accounts that were erased after the backup was
     * taken. Keys that were withdrawn after the backup stay withdrawn.
     *
     * @param newer the data folder of a stopped node that has recorded these erasures; if empty, they are read from the
     *     data being replaced
     */
    public static String restore(Restoring wanted, Optional<Path> newer) {
        return restore(wanted, newer, false);
    }

    /** @param renewSecrets whether all keys of the old cluster are withdrawn */
    public static String restore(Restoring wanted, Optional<Path> newer, boolean renewSecrets) {
        Path source = newer.orElse(wanted.data());
        Optional<LaterErasures> known = erasures(source, wanted.file());
        if (known.isEmpty() && newer.isPresent()) {
            checkBackup(wanted.file()); // the cause may be the backup rather than the folder
            throw FatalCondition.usage("--erasures-from: " + newer.get()
                    + " is not the readable folder of a stopped node of this cluster, or is older than the backup");
        }
        List<Path> folders = Stream.of(source, wanted.data()).distinct().toList();
        String restored = restoreWith(wanted, new Restore.Secrets(renewSecrets, folders));
        if (known.isEmpty()) {
            return restored + "\nerasures after the backup are not known: repeat them, or restore with --erasures-from";
        }
        return restored + "\naccounts that were erased after the backup and are erased again at the start: "
                + known.get().noteIn(wanted.data());
    }

    // Reads the erasures made after the backup from a data folder. Ignores an unreadable folder, because corruption is
    // a common reason for a restore.
    private static Optional<LaterErasures> erasures(Path data, Path backup) {
        try {
            return LaterErasures.knownTo(data, reading(backup, input -> new BackupReader(input).info()));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    static String describeNextIds(AppliedState applied) {
        var last = applied.lastIds();
        return "what was given out after that does not come to mean something else: the log goes on after index "
                + applied.position().index() + ", reservations after number " + last.reservation()
                + ", waitlist entries after " + last.waitlist() + ", users after " + last.user() + ", seats after "
                + last.seat();
    }

    private static String madeBy(Path file) {
        return reading(file, input -> new BackupReader(input).info().node());
    }

    private static NodeId id(String text) {
        try {
            return new NodeId(text);
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage("--id: " + e.getMessage());
        }
    }

    private static String describe(BackupInfo info) {
        return "cluster " + info.cluster() + " at index " + info.base().index() + ", made by " + info.node() + " at "
                + info.made();
    }

    private static <R> R reading(Path file, Function<InputStream, R> reading) {
        try (var input = new BufferedInputStream(Files.newInputStream(file))) {
            return reading.apply(input);
        } catch (CorruptDataException e) {
            throw new FatalCondition(ExitCode.BACKUP_UNREADABLE, file + ": " + e.getMessage(), e);
        } catch (WrongDataFolderException e) {
            throw new FatalCondition(
                    ExitCode.ALREADY_THERE,
                    e.getMessage() + ": name a new folder, or rename this one and keep it (--force deletes its data)",
                    e);
        } catch (NoSuchFileException e) {
            throw FatalCondition.usage("no such file: " + file);
        } catch (IOException e) {
            throw new FatalCondition(ExitCode.BACKUP_UNREADABLE, "can't read " + file + ": " + e, e);
        } catch (RuntimeException e) {
            throw FailureExplainer.explain(e);
        }
    }
}
