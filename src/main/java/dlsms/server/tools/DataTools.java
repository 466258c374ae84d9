package dlsms.server.tools;

import dlsms.core.backup.ActivityArchive;
import dlsms.core.backup.BackupInfo;
import dlsms.core.backup.BackupReader;
import dlsms.core.backup.PostBackupErasures;
import dlsms.core.backup.Restore;
import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.FolderVerification;
import dlsms.core.storage.LiveFolder;
import dlsms.core.storage.StoppedNodeSummary;
import dlsms.core.storage.WrongDataFolderException;
import dlsms.engine.raft.NodeId;
import dlsms.server.config.HostPort;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FailureExplainer;
import dlsms.server.exit.FatalCondition;
import dlsms.server.folder.DataFolder;
import dlsms.server.folder.OperatorToken;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Operations on backups and on the data folder of a stopped node. Failures are reported as {@link FatalCondition}. */
public final class DataTools {

    private static final String ACTIVITY_PENDING = "the node fills the gaps in PostgreSQL's activity log from this"
            + " backup, and then logs event=activity-restored";

    private DataTools() {}

    /**
     * The result of a verification.
     *
     * @param lines a human-readable report
     */
    public record VerificationResult(List<String> lines, boolean isValid) {}

    /** Verifies the folder without changing anything. */
    public static VerificationResult verify(Path dataDir) {
        try {
            FolderVerification.Report report = FolderVerification.verify(dataDir, CommandCodec::decode);
            var lines = new ArrayList<>(report.lines());
            if (report.isHealthy()) {
                StoppedNodeSummary.readLibraryId(dataDir).ifPresent(id -> lines.add("library " + id));
            }
            return new VerificationResult(lines, report.isHealthy());
        } catch (WrongDataFolderException e) {
            throw FatalCondition.usage(e.getMessage());
        } catch (RuntimeException e) {
            throw FailureExplainer.explain(e);
        }
    }

    /** Reads and verifies a whole backup, and returns its description. */
    public static String checkBackup(Path file) {
        return readBackup(file, input -> {
            var reader = new BackupReader(input);
            reader.verify();
            return describe(reader.info());
        });
    }

    /**
     * The restore options.
     *
     * @param id the node's name; empty to use the name of the node that made the backup
     * @param peerAddress the node's peer address; empty for a single-node cluster
     * @param overwrite whether existing data in the folder may be replaced
     * @param hasNoNewerFolder whether the operator has stated that no data folder knows the later erasures
     */
    public record RestoreOptions(
            Path file,
            Path dataDir,
            Optional<String> id,
            Optional<String> peerAddress,
            boolean overwrite,
            boolean hasNoNewerFolder) {}

    private static Restore.Target parseTarget(RestoreOptions options) {
        NodeId id = parseNodeId(options.id().orElseGet(() -> readSourceNodeId(options.file())));
        String address = options.peerAddress()
                .map(text -> HostPort.parse("--peer-address", text).toString())
                .orElse("");
        return new Restore.Target(options.dataDir(), id, address, options.overwrite());
    }

    private static String restoreInto(Restore.Target target, RestoreOptions options, Restore.KeyOptions keyOptions) {
        return readBackup(options.file(), input -> {
            DataFolder.create(options.dataDir());
            Restore.Summary result = Restore.into(target, input, keyOptions);
            // Delete the old cluster's operator token. If the file existed, the node would report READY before it has
            // written a new token.
            options.dataDir().resolve(OperatorToken.FILE_NAME).toFile().delete();
            return "cluster " + result.clusterId() + " with node " + target.self() + " in " + options.dataDir()
                    + ", of a backup of "
                    + describe(result.backup()) + "\n" + describeNextIds(result.appliedState()) + "\n"
                    + RestoreReport.of(result, keyOptions.withdrawAll());
        });
    }

    /**
     * Restores a backup as the first node of a new cluster, and returns a human-readable summary. The new cluster
     * repeats the erasures, blocks and withdrawals of keys that followed the backup.
     *
     * @param erasuresFrom the data folder of a stopped node that has recorded the erasures; if empty, the erasures are
     *     read from the data being replaced
     */
    public static String restore(RestoreOptions options, Optional<Path> erasuresFrom) {
        return restore(options, erasuresFrom, false);
    }

    /** @param renewSecrets whether all keys of the old cluster are withdrawn */
    public static String restore(RestoreOptions options, Optional<Path> erasuresFrom, boolean renewSecrets) {
        Restore.Target target = parseTarget(options);
        Path source = erasuresFrom.orElse(options.dataDir());
        Optional<PostBackupErasures> erasures = readErasures(source, options.file());
        if (erasures.isEmpty() && erasuresFrom.isPresent()) {
            checkBackup(options.file()); // the cause may be the backup rather than the folder
            throw FatalCondition.usage("--erasures-from: " + erasuresFrom.get()
                    + " is not the readable folder of a stopped node of this cluster, or is older than the backup");
        }
        // Existing data that may not be replaced has its own error.
        boolean isTargetFree = options.overwrite() || !LiveFolder.hasData(options.dataDir());
        if (erasures.isEmpty() && !options.hasNoNewerFolder() && isTargetFree) {
            checkBackup(options.file());
            throw FatalCondition.usage("the backup would bring back people who were erased later, and lift later"
                    + " blocks. Name a newer data folder of its cluster with --erasures-from DIR, or state with"
                    + " --no-newer-folder that no readable one is left");
        }
        List<Path> folders = Stream.of(source, options.dataDir()).distinct().toList();
        String restored = restoreInto(target, options, new Restore.KeyOptions(renewSecrets, folders));
        if (writePendingActivity(options.file(), options.dataDir())) {
            restored += "\n" + ACTIVITY_PENDING;
        }
        if (erasures.isEmpty()) {
            return restored + "\nerasures and blocks after the backup are not known: repeat them";
        }
        return restored + "\naccounts that were erased after the backup and are erased again at the start: "
                + erasures.get().writePending(options.dataDir());
    }

    /** Hands only a backup's activity log to a node, which may be running, and returns a human-readable summary. */
    public static String restoreActivity(Path file, Path dataDir) {
        if (!LiveFolder.hasData(dataDir)) {
            throw FatalCondition.usage(dataDir + " is not the data folder of a node");
        }
        if (!writePendingActivity(file, dataDir)) {
            throw FatalCondition.usage("this backup has no activity log. Use a nightly one, or one that was made with"
                    + " --with-activity");
        }
        return ACTIVITY_PENDING;
    }

    private static boolean writePendingActivity(Path file, Path dataDir) {
        return readBackup(file, input -> ActivityArchive.writePending(input, dataDir));
    }

    // Reads the erasures made after the backup from a data folder. Ignores an unreadable folder, because corruption is
    // a common reason for a restore.
    private static Optional<PostBackupErasures> readErasures(Path dataDir, Path backup) {
        try {
            return PostBackupErasures.find(dataDir, readBackup(backup, input -> new BackupReader(input).info()));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    static String describeNextIds(AppliedState applied) {
        var lastIds = applied.lastIds();
        return "what was given out after that does not come to mean something else: the log goes on after index "
                + applied.position().index() + ", reservations after number " + lastIds.reservation()
                + ", waitlist entries after " + lastIds.waitlist() + ", users after " + lastIds.user()
                + ", seats after "
                + lastIds.seat();
    }

    private static String readSourceNodeId(Path file) {
        return readBackup(file, input -> new BackupReader(input).info().node());
    }

    private static NodeId parseNodeId(String text) {
        try {
            return new NodeId(text);
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage("--id: " + e.getMessage());
        }
    }

    private static String describe(BackupInfo info) {
        return "cluster " + info.clusterId() + " at index " + info.base().index() + ", made by " + info.node() + " at "
                + info.createdAt();
    }

    private static <R> R readBackup(Path file, Function<InputStream, R> action) {
        try (var input = new BufferedInputStream(Files.newInputStream(file))) {
            return action.apply(input);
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
