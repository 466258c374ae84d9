package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scheduler of compose's backup service for two days from midnight, on a simulated clock. */
@EnabledOnOs(OS.LINUX)
class BackupScheduleTest {

    private static final String CLOCK = """
            export now=0
            date() { if [[ $1 == +%s ]]; then echo "$now"; else command date -u -d "1970-01-01 $3" +%s; fi; }
            sleep() { (((now += $1) < 2 * 86400)) || exit 0; }
            . "$0/nightly" "$0"
            """;

    @TempDir
    private Path folder;

    @Test
    void withoutHourlyBackupsThereIsOneBackupADay() throws IOException {
        assertThat(schedule("03:20", "0")).containsExactly("01 03:20 14", "02 03:20 14");
    }

    @Test
    void hourlyBackupsFillTheOtherHours() throws IOException {
        assertThat(schedule("01:20", "30"))
                .hasSize(48)
                .startsWith("01 00:20 30 hourly", "01 01:20 14", "01 02:20 30 hourly")
                .filteredOn(line -> !line.endsWith("hourly"))
                .containsExactly("01 01:20 14", "02 01:20 14");
    }

    @Test
    void invalidCountIsRefused() throws IOException {
        assertThat(schedule("03:00", "yes"))
                .containsExactly("nightly: BACKUP_HOURLY_COUNT must be 0 or more, not 'yes'");
    }

    // Returns the day, time and arguments of each backup.
    private List<String> schedule(String at, String hourlyCount) throws IOException {
        Files.copy(Path.of("compose/image/nightly"), folder.resolve("nightly"));
        Files.createFile(folder.resolve(".complete"));
        Files.writeString(folder.resolve("backup"), "#!/bin/sh\nshift; date -u -d @$now \"+%d %R $*\"\n")
                .toFile()
                .setExecutable(true);
        var settings = Map.of("BACKUP_AT", at, "BACKUP_COUNT", "14", "BACKUP_HOURLY_COUNT", hourlyCount);
        return Tool.run("/bin/bash", List.of("-c", CLOCK, folder.toString()), settings)
                .output()
                .lines()
                .toList();
    }
}
