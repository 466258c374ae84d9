package dlsms.cli;

import com.google.gson.GsonBuilder;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.GetPersonalDataRequest;
import dlsms.wire.v1.PersonalData;
import dlsms.wire.v1.PrivacyServiceGrpc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;

/** The {@code user data} command: exports all data stored about a person, to answer a data access request. */
final class PersonalDataCommand {

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    int save(String user, Path file) {
        var request = GetPersonalDataRequest.newBuilder().setUser(ReservationCommand.userReference(user));
        try (LibraryClient client = cluster.openWithLongTimeout()) {
            PersonalData data = client.callLong(PrivacyServiceGrpc.getGetPersonalDataMethod(), request.build());
            var gson =
                    new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
            write(file, gson.toJson(Json.of(data)) + "\n");
            output.printLine(file + " is written");
            data.getIncompleteList().forEach(list -> output.printLine("the list " + list + " may lack entries"));
            output.end();
            return data.getIncompleteCount() == 0 ? ExitCode.OK.number() : ExitCode.PROBLEMS_FOUND.number();
        }
    }

    private static void write(Path file, String json) {
        try {
            Files.createFile(file, FilePermissions.OWNER_ONLY);
            OutputFiles.write(file, json.getBytes(StandardCharsets.UTF_8));
        } catch (FileAlreadyExistsException e) {
            throw new FatalCondition(ExitCode.ALREADY_THERE, file + " is there already");
        } catch (IOException e) {
            throw new FatalCondition(ExitCode.USAGE, "can't write " + file + ": " + e);
        }
    }
}
