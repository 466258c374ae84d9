package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/running/tutorial.md word for word, with a real node. {@link ManualPictures} takes its pictures. */
@NeedsBrowser
@Tier.Release
class TutorialIT {

    @Test
    void tutorialLeadsFromAnEmptyNodeToACheckIn(@TempDir Path folder) throws Exception {
        try (var browser = new Browser(1_060, 720)) {
            new Tutorial(
                            browser,
                            name -> assertThat(browser.barriers()).as(name).isEmpty())
                    .follow(folder);

            assertThat(browser.text()).contains("Checked in at");
        }
    }
}
