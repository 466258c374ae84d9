package dlsms.cli;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Reads JSON files into API messages. */
final class JsonFile {

    private JsonFile() {}

    /** Reads a file that contains one JSON object or an array of objects. Fails if any object is invalid. */
    static <M extends Message> List<M> readAll(
            Path file, Supplier<? extends Message.Builder> message, String description) {
        try {
            JsonElement json = JsonParser.parseString(readText(file));
            List<M> messages = new ArrayList<>();
            for (JsonElement each : json.isJsonArray() ? json.getAsJsonArray().asList() : List.of(json)) {
                Message.Builder builder = message.get();
                merge(file, each.toString(), builder, description);
                @SuppressWarnings("unchecked") // the supplied builder builds messages of type M
                M built = (M) builder.build();
                messages.add(built);
            }
            return messages;
        } catch (JsonParseException e) {
            throw new FatalCondition(ExitCode.USAGE, file + " has no " + description + ": " + e.getMessage());
        }
    }

    /**
     * Fills a message from a JSON file.
     *
     * @param description a description of the expected content, for the error message
     */
    static void read(Path file, Message.Builder message, String description) {
        merge(file, readText(file), message, description);
    }

    private static void merge(Path file, String json, Message.Builder message, String description) {
        try {
            JsonFormat.parser().merge(json, message);
        } catch (InvalidProtocolBufferException e) {
            throw new FatalCondition(ExitCode.USAGE, file + " has no " + description + ": " + e.getMessage());
        }
    }

    private static String readText(Path file) {
        try {
            return Files.readString(file).strip().replace("\ufeff", "");
        } catch (IOException e) {
            throw new FatalCondition(ExitCode.USAGE, "can't read " + file + ": " + e);
        }
    }
}
