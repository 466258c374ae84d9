package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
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
@Command(description = "Manages staff accounts.", synopsisSubcommandLabel = "COMMAND")
final class StaffCommand {

    @Command(
            name = "add",
            description = "Adds a staff account. Prompts for the password unless --password-file is given.")
    int add(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "ID", description = "the ID used to sign in") String id,
            @Option(names = "--name", paramLabel = "NAME", description = "the person's name; the ID by default")
                    String name,
            @Option(
                            names = "--password-file",
                            paramLabel = "FILE",
                            description = "file whose first line is the password, because other users"
                                    + " can see a command line")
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
