package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ManPagesTest {

    @TempDir
    private Path folder;

    @Test
    void manPagesCoverEveryVisibleCommandAndOption() throws IOException {
        ManPages.main(new String[] {folder.toString()});
        CommandLine all = Main.commandLine();
        assertThat(Files.readString(folder.resolve("dlsms.1"))).contains("\n.B seat\n", ".TH DLSMS 1 ");
        for (CommandLine command : all.getSubcommands().values()) {
            Path page = folder.resolve("dlsms-" + command.getCommandName() + ".1");
            assertThat(Files.exists(page)).isNotEqualTo(isHidden(command));
            if (!isHidden(command)) {
                String text = Files.readString(page);
                assertThat(text).doesNotContain("${", "%n", "@|");
                assertDocumented(text, command);
            }
        }
    }

    private static void assertDocumented(String page, CommandLine command) {
        for (var option : command.getCommandSpec().options()) {
            if (!option.hidden() && !option.longestName().matches("--(help|version)")) {
                assertThat(page).contains(option.longestName().replace("-", "\\-"));
            }
        }
        command.getSubcommands().values().stream()
                .filter(part -> !isHidden(part))
                .forEach(part -> assertDocumented(page, part));
    }

    private static boolean isHidden(CommandLine command) {
        return command.getCommandSpec().usageMessage().hidden();
    }
}
