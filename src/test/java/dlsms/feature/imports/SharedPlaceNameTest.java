package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.service.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Release 1.2 allowed two areas of a branch to have the same name. */
class SharedPlaceNameTest {

    @Test
    void importRefusesTheSharedNameAndAnExportTellsTheAreasApart(@TempDir Path folder) throws IOException {
        try (var node = new WebNode(TestNode.atOldestLevel(folder))) {
            JsonCalls staff = JsonCalls.staff(node);
            var files = new ImportExportClient(staff);
            staff.ok("PATCH /v1/branches/Science Library/areas/Reading Room", "{'name':'Quiet Zone'}");

            assertThat(files.take("seats", "branch,area,label\nScience Library,Quiet Zone,Q1"))
                    .contains("row 2: several places are called 'Quiet Zone'")
                    .contains("'Quiet Zone (Quiet Zone)' or 'Quiet Zone (Reading Room)'");
            assertThat(files.rows("seats"))
                    .hasSize(50)
                    .anyMatch(row -> row.startsWith("31,Science Library,Quiet Zone (Reading Room),"));
            assertThat(files.take("seats", files.export("seats", "CSV"))
                            .get("unchanged")
                            .getAsInt())
                    .isEqualTo(50);
        }
    }
}
