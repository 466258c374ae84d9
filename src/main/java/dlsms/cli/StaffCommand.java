package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.LibraryClient;
import dlsms.server.ExitCode;
import dlsms.server.FatalCondition;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.CreateUserRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code staff} command: adds staff accounts. */
@Command(description = "Staff accounts.", synopsisSubcommandLabel = "COMMAND")
final class StaffCommand {

    @Command(name = "add", description = "Adds a staff account. Without --password-file it asks for the password.")
    int add(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "ID", description = "the id to log in with") String id,
            @Option(names = "--name", paramLabel = "NAME", description = "the person's name; without it, the id")
                    String name,
            @Option(
                            names = "--password-file",
                            paramLabel = "FILE",
                            description = "its first line is the password: a command line is for all to see")
                    Path passwordFile) {
        var request = CreateUserRequest.newBuilder()
                .setStudentId(id)
                .setName(name == null ? id : name)
                .setPassword(passwordFile == null ? askPassword() : readPassword(passwordFile));
        try (LibraryClient client = cluster.open()) {
            int userId = client.call(AccountServiceGrpc.getCreateUserMethod(), request.build())
                    .getId();
            var json = new JsonObject();
            json.addProperty("user_id", userId);
            json.addProperty("student_id", id);
            output.print(() -> "staff account " + id + " is user " + userId, () -> json);
            return ExitCode.OK.number();
        }
    }

    static String readPassword(Path file) {
        try {
            return Files.readString(file).lines().findFirst().orElse("");
        } catch (IOException e) {
            throw new FatalCondition(ExitCode.USAGE, "can't read the password file " + file);
        }
    }

    private static String askPassword() {
        var console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new FatalCondition(
                    ExitCode.USAGE, "there is no terminal to ask for the password: give --password-file");
        }
        return new String(console.readPassword("Password: "));
    }
}
