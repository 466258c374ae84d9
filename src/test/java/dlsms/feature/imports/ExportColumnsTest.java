package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs may read an export's columns by position, so a new column goes last. */
class ExportColumnsTest {

    @Test
    void peopleAndSeatsKeepTheirColumns(@TempDir Path folder) throws IOException {
        try (var node = WebNode.withSampleData(folder)) {
            var client = new ImportExportClient(JsonCalls.staff(node));

            assertThat(header(client, "users"))
                    .isEqualTo("student_id,name,group,card,blocked,email,language,messages,block_causes");
            assertThat(header(client, "seats"))
                    .isEqualTo("number,branch,area,label,power,monitor,closed,retired,people,plan_x,plan_y,closed_from,"
                            + "closed_until,closed_reason,window,quiet,accessible,standing,note,group_room,"
                            + "closed_zone");
        }
    }

    private static String header(ImportExportClient client, String kind) {
        String csv = new String(client.export(kind, "CSV"), StandardCharsets.UTF_8);
        return csv.replace("\uFEFF", "").lines().findFirst().orElseThrow();
    }
}
