package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.GetSettingsRequest;
import dlsms.wire.v1.OperatorServiceGrpc;
import dlsms.wire.v1.Settings;
import dlsms.wire.v1.UpdateSettingsRequest;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code retention} command: shows or sets how long past reservations and names are kept. */
@Command(description = "Shows or sets the retention periods of reservations and names, in days.")
final class RetentionCommand implements Callable<Integer> {

    static final int DAYS_MAX = 36_500;

    private static final String FOREVER = "forever";

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Parameters(
            paramLabel = "DAYS|forever",
            arity = "0..1",
            defaultValue = "",
            description = "1 to 36500 days; if omitted, shows the current setting")
    private String retentionDays;

    @Option(
            names = "--keep-names",
            paramLabel = "DAYS|forever",
            defaultValue = "",
            description = "days after which only anonymous totals remain of who sat where, also in logs"
                    + " and in PostgreSQL")
    private String nameRetentionDays;

    @Override
    public Integer call() {
        var change = UpdateSettingsRequest.newBuilder();
        parseDays(retentionDays).ifPresent(days -> {
            change.getSettingsBuilder().setRetentionDays(days);
            change.getUpdateMaskBuilder().addPaths("retention_days");
        });
        parseDays(nameRetentionDays).ifPresent(days -> {
            change.getSettingsBuilder().setKeepNamesDays(days);
            change.getUpdateMaskBuilder().addPaths("keep_names_days");
        });
        try (LibraryClient client = cluster.open()) {
            Settings settings = change.hasUpdateMask()
                    ? client.call(OperatorServiceGrpc.getUpdateSettingsMethod(), change.build())
                    : client.call(OperatorServiceGrpc.getGetSettingsMethod(), GetSettingsRequest.getDefaultInstance());
            var json = new JsonObject();
            json.addProperty("retention_days", settings.getRetentionDays());
            json.addProperty("keep_names_days", settings.getKeepNamesDays());
            output.print(() -> format(settings), () -> json);
            return ExitCode.OK.number();
        }
    }

    private static String format(Settings settings) {
        return format(settings.getRetentionDays()) + "\nnames: " + format(settings.getKeepNamesDays());
    }

    private static String format(int days) {
        return days == 0 ? FOREVER : days + " days";
    }

    private static OptionalInt parseDays(String argument) {
        if (argument.isEmpty()) {
            return OptionalInt.empty();
        }
        if (argument.equals(FOREVER)) {
            return OptionalInt.of(0);
        }
        if (!argument.matches("[1-9][0-9]{0,4}") || Integer.parseInt(argument) > DAYS_MAX) {
            throw new FatalCondition(
                    ExitCode.USAGE, "the retention is 1 to " + DAYS_MAX + " days or 'forever', not '" + argument + "'");
        }
        return OptionalInt.of(Integer.parseInt(argument));
    }
}
