package dlsms.arch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A row of the error tables in docs/api/api.md, with the gRPC code and the HTTP status from its table's heading. */
public record DocumentedError(String reason, String code, int httpStatus, String text, String details) {

    private static final Pattern TABLE = Pattern.compile("(?m)^#### ([A-Z_]+), (\\d+)\n\n((?:\\|.*\n)+)");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([A-Z_]+)` \\|([^|]*)\\|([^|]*)\\|$");

    /** Returns all errors in the order of the page. */
    public static List<DocumentedError> readAll(Path checkout) throws IOException {
        var errors = new ArrayList<DocumentedError>();
        var table = TABLE.matcher(Files.readString(checkout.resolve("docs/api/api.md")));
        while (table.find()) {
            var row = ROW.matcher(table.group(3));
            while (row.find()) {
                errors.add(new DocumentedError(
                        row.group(1),
                        table.group(1),
                        Integer.parseInt(table.group(2)),
                        row.group(2).strip(),
                        row.group(3).strip()));
            }
        }
        return errors;
    }
}
