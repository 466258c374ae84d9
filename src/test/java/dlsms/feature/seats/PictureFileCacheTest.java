package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.api.HttpBody;
import dlsms.core.model.Picture;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PictureFileCacheTest {

    private Optional<Picture.Content> stored = Optional.of(Picture.Content.NONE);
    private long version;
    private int reads;
    private final PictureFileCache files = new PictureFileCache(this::read, () -> version);

    private Optional<Picture.Content> read(String hash) {
        reads += 1;
        return stored;
    }

    @Test
    void fileInTransitIsReadAgainOnlyAfterAChange() {
        HttpBody inTransit = files.get("a").orElseThrow();
        assertThat(files.get("a")).containsSame(inTransit);
        assertThat(reads).isEqualTo(1);

        version += 1;
        assertThat(files.get("a")).containsSame(inTransit);
        assertThat(files.get("a")).containsSame(inTransit);
        assertThat(reads).isEqualTo(2);

        stored = Optional.empty();
        version += 1;
        assertThat(files.get("a")).isEmpty().isNotEqualTo(Optional.of(inTransit));
    }
}
