package dlsms.server;

import dlsms.docs.GeneratedPage;
import dlsms.docs.Markdown;
import dlsms.server.config.NodeOption;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Generates docs/running/options.md from {@link NodeOption}. */
class OptionsPageTest {

    private static final String INTRODUCTION = """
            # Node options

            Each option is also an environment variable (`--grpc-port` is `DLSMS_GRPC_PORT`) and a key in the file of
            `--config` (`grpc-port`). The command line overrides the environment, which overrides the file. An empty
            variable counts as not set. An unknown option, key or `DLSMS_` variable is an error. Some settings are
            [only variables](reference.md#environment-variables).
            """;

    /** The headings, by the first option of their section. */
    private static final Map<NodeOption, String> SECTIONS = Map.of(
            NodeOption.ID, "Node and network",
            NodeOption.OIDC, "Sign-in",
            NodeOption.WEBHOOK_HOSTS, "Messages",
            NodeOption.POSTGRES, "Other services and files");

    @Test
    void pageIsCurrent() {
        var page = new StringBuilder(INTRODUCTION);
        for (NodeOption option : NodeOption.values()) {
            if (SECTIONS.containsKey(option)) {
                page.append("\n## ").append(SECTIONS.get(option)).append("\n\n");
            }
            page.append(item(option));
        }
        GeneratedPage.assertCurrent(Path.of("docs/running/options.md"), getClass(), page.toString());
    }

    private static String item(NodeOption option) {
        if (option.isSwitch()) {
            return Markdown.item(option.flag(), option.help() + ".");
        }
        String defaultValue = option.defaultValue().isEmpty() ? "" : " Default: `" + option.defaultValue() + "`.";
        return Markdown.item(option.flag() + "=" + option.placeholder(), option.help() + "." + defaultValue);
    }
}
