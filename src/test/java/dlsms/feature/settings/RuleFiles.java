package dlsms.feature.settings;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.wire.v1.BookingRules;
import java.util.List;

/** Converts a file of booking rules to commands, using the API's conversion and validation. */
public final class RuleFiles {

    private RuleFiles() {}

    /** Parses a JSON object or a list of objects. Keys need no quotes, and strings may use single quotes. */
    public static List<LibraryCommand.SetBookingRules> commands(String json) {
        JsonElement file = JsonParser.parseString(json);
        List<JsonElement> places = file.isJsonArray() ? file.getAsJsonArray().asList() : List.of(file);
        return places.stream().map(RuleFiles::command).toList();
    }

    private static LibraryCommand.SetBookingRules command(JsonElement place) {
        var message = BookingRules.newBuilder();
        try {
            JsonFormat.parser().merge(place.toString(), message);
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(place.toString(), e);
        }
        return BookingRulesValidation.of(BookingRulesApi.command(message.build()));
    }
}
